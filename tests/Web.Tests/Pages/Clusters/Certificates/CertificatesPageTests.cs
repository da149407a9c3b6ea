using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class CertificatesPageTests : WebTestContext
{
    [Fact]
    public async Task Page_CertificateExpiresSoon_SaysSoAndNamesUnreachableHosts()
    {
        var cluster = await AddReadyClusterAsync();
        Sessions.Unreachable["10.0.0.12"] = true;
        Sessions.Certificates = Certificates(apiServerDays: 20, caDays: 365 * 99);

        var page = Render<CertificatesPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() => Assert.NotEmpty(page.FindAll("table[aria-label='Certificates of master1']")));
        var rows = page.FindAll("table[aria-label='Certificates of master1'] tbody tr").Select(r => r.TextContent).ToList();
        Assert.Contains("20 days", rows[0], StringComparison.Ordinal);
        Assert.NotNull(page.Find("table[aria-label='Certificates of master1'] tbody tr:first-child .tone-warn"));
        Assert.Contains("99 years", rows[1], StringComparison.Ordinal);
        Assert.Contains("master2 could not be read.", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_AdoptedClusterHasKubeadmsOneYear_DoesNotAskFor99()
    {
        var cluster = await AddReadyClusterAsync();
        cluster.Spec = cluster.Spec with { Adopted = new("kubeadm", "10.0.0.11:6443") };
        Sessions.Certificates = Certificates(apiServerDays: 365, caDays: 36159);

        var page = Render<CertificatesPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() => Assert.NotEmpty(page.FindAll("svg.time-line")));
        Assert.DoesNotContain("valid for less than", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_CertificateIsValidForAYear_OffersToRenewIt()
    {
        var cluster = await AddReadyClusterAsync();
        Sessions.Certificates = Certificates(apiServerDays: 365, caDays: 36159);

        var page = Render<CertificatesPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() => Assert.Contains("valid for less than 99 years", page.Markup, StringComparison.Ordinal));
        var link = page.Find(".notice a[href*=renew]").GetAttribute("href")!;
        Assert.Contains("certificate=apiserver&", link, StringComparison.Ordinal);
        Assert.Contains($"host={cluster.Spec.Members[0].HostId}", link, StringComparison.Ordinal);
        Assert.NotEmpty(page.FindAll("svg.time-line path.tone-ok"));
    }

    [Fact]
    public async Task Renew_OneOfOneMaster_StartsThePlanShown()
    {
        var cluster = await AddReadyClusterAsync();
        var master = cluster.Spec.Members[0];
        Services
            .GetRequiredService<NavigationManager>()
            .NavigateTo($"/clusters/{cluster.Id}/certificates/renew?certificate=etcd-server&host={master.HostId}");

        var page = Render<RenewCertificatesPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() =>
            Assert.Contains("Renew etcd-server of master master1", page.Find(".plan").TextContent, StringComparison.Ordinal)
        );
        await page.InvokeAsync(() => Button(page, "Renew").Click());
        await UntilAsync(() =>
            Assert.Contains("/deployments/", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal)
        );
        var started = Assert.Single(await Deployments.ListAsync(null, 10, Token), d => d.Kind == DeploymentKind.RenewCertificates);
        Assert.Equal(
            ["restart-etcd"],
            (await Deployments.ReadPlanAsync(started.Id, Token))
                .Stages.First(s => s.Step == "renew-certificates")
                .Hosts[0]
                .Commands.Where(c => c.Key.StartsWith("restart-", StringComparison.Ordinal))
                .Select(c => c.Key)
        );
    }

    [Fact]
    public async Task Renew_NothingChosen_HasNoPlan()
    {
        var cluster = await AddReadyClusterAsync();
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/clusters/{cluster.Id}/certificates/renew?certificate=etcd-server");
        var page = Render<RenewCertificatesPage>(p => p.Add(c => c.Id, cluster.Id));

        page.FindAll("input[type=checkbox]")
            .Single(i => i.ParentElement!.TextContent.Contains("etcd-server", StringComparison.Ordinal))
            .Change(false);

        Assert.Contains("Choose a certificate", page.Markup, StringComparison.Ordinal);
        Assert.Empty(page.FindAll(".plan"));
    }

    [Fact]
    public async Task Names_InvalidName_IsReportedAndNothingStarts()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<ApiServerNamesPage>(p => p.Add(c => c.Id, cluster.Id));

        page.Find("textarea").Change("Bad_Name");

        Assert.Contains(
            "\"Bad_Name\" is neither an IP address nor a lowercase DNS name.",
            page.Find(".tone-bad").TextContent,
            StringComparison.Ordinal
        );
        Assert.Empty(page.FindAll(".plan"));
    }

    private string Certificates(int apiServerDays, int caDays) =>
        $"file /etc/kubernetes/pki/apiserver.crt\n{Certificate("kube-apiserver", apiServerDays)}\n"
        + $"file /etc/kubernetes/pki/ca.crt\n{Certificate("kubernetes", caDays)}\n";

    private string Certificate(string name, int days)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(Time.GetUtcNow().AddDays(-1), Time.GetUtcNow().AddDays(days));
        return certificate.ExportCertificatePem();
    }
}
