using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Hosts that download the package themselves, from a server in the lab's network.</summary>
[Slow]
public sealed class HostsFetchPackageTests
{
    private const string Path = "/kube1.20.2.tar.gz";
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(8);

    [Fact]
    public async Task Create_PackageWithAnAddress_HostsDownloadItOrReceiveItOverSsh()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var own = Own(scenario);
        await using var server = await ServeAsync(own);
        server.Cuts.Enqueue(100_000);
        await scenario.Lab.RunAsync(
            "h3",
            $"iptables -I OUTPUT -p tcp -d {own} --dport {server.Root.Port} -j REJECT --reject-with tcp-reset"
        );
        var deployment = await StartAsync(scenario, server);

        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        var log = (await scenario.LogAsync(deployment)).Where(l => l.Stage == "send-package").ToList();
        Assert.Equal(
            ["h1", "h2"],
            log.Where(l => l.Text.StartsWith("Already up to date: ", StringComparison.Ordinal)).Select(l => l.Host).Order()
        );
        Assert.Contains(log, l => l.Host == "h3" && l.Text.StartsWith("h3 could not download the package: ", StringComparison.Ordinal));
        Assert.Contains(server.Requests, r => r.StartsWith($"{Path} bytes=", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Create_HttpsServerWithPanelKilledAndAFullDisk_EveryHostHasThePackageInTheEnd()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var certificate = Certificate(Own(scenario));
        await using var server = await ServeAsync(Own(scenario), certificate);

        // h2 does not know who signed the certificate. h3 has no space for the package. A download stands still while the panel dies.
        foreach (var host in (string[])["h1", "h3"])
        {
            await scenario.Lab.RunAsync(
                host,
                "mkdir -p /etc/ssl/certs; cat >> /etc/ssl/certs/ca-certificates.crt",
                certificate.ExportCertificatePem() + "\n"
            );
        }

        const string Folder = "/var/lib/clusterpanel/package";
        await scenario.Lab.RunAsync("h3", $"mkdir -p -m 700 {Folder}; mount -t tmpfs -o size=128k,mode=700 tmpfs {Folder}");
        server.StandsStill = true;
        server.Cuts.Enqueue(50_000);
        var deployment = await StartAsync(scenario, server);

        await scenario.UntilHostAsync("h1", "ls -d /var/lib/clusterpanel/run/*send-package*fetch", Limit);
        await scenario.Panel.KillAsync();
        await scenario.Panel.StartAsync();
        await Poll.UntilAsync(
            async () =>
                (await scenario.LogAsync(deployment)).Any(l =>
                    l.Host == "h3" && l.Text.Contains(" MiB free at ", StringComparison.Ordinal)
                ),
            "the panel to report the full disk",
            Limit
        );
        await scenario.Lab.RunAsync("h3", $"mount -o remount,size=64m {Folder}");
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        var log = await scenario.LogAsync(deployment);
        Assert.Contains(log, l => l.Host == "h2" && l.Text.StartsWith("h2 could not download the package: ", StringComparison.Ordinal));
        Assert.DoesNotContain(log, l =>
            l.Host == "h1" && l.Text.StartsWith("h1 could not download the package: ", StringComparison.Ordinal)
        );
    }

    // The lab's own address in the network of its hosts.
    private static IPAddress Own(Scenario scenario)
    {
        var address = scenario.Lab.Hosts[0].Address;
        return IPAddress.Parse(address[..address.LastIndexOf('.')] + ".1");
    }

    private static async Task<FileServer> ServeAsync(IPAddress address, X509Certificate2? certificate = null)
    {
        var server = await FileServer.StartAsync(TestContext.Current.CancellationToken, certificate, address);
        server.Files[Path] = await File.ReadAllBytesAsync(Scenario.Simulator!, TestContext.Current.CancellationToken);
        return server;
    }

    private static async Task<Deployment> StartAsync(Scenario scenario, FileServer server)
    {
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        await scenario.Backend.Packages.SetHostAddressAsync(
            request.PackageId!.Value,
            $"{server.Root.AbsoluteUri.TrimEnd('/')}{Path}",
            TestContext.Current.CancellationToken
        );
        return await scenario.StartAsync(request);
    }

    private static X509Certificate2 Certificate(IPAddress address)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=packages", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(address);
        request.CertificateExtensions.Add(names.Build());
        return request.CreateSelfSigned(TimeProvider.System.GetUtcNow().AddDays(-1), TimeProvider.System.GetUtcNow().AddDays(1));
    }
}
