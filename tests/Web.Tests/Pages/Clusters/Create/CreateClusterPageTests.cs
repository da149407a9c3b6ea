using Bunit;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class CreateClusterPageTests : CreateClusterPageContext
{
    [Fact]
    public async Task Wizard_NoPackage_BuildsOneForTheChosenHostsAndSelectsIt()
    {
        var page = await OpenAsync(packages: 0);
        ToNodes(page);
        Assert.Empty(Builds.Orders);

        await ClickAsync(page, "Build package and continue");
        page = await ReloadAsync();
        Assert.Equal("amd64", Assert.Single(Builds.Orders).Architecture);
        Assert.True(Button(page, "Run preflight").HasAttribute("disabled"));
        var package = await Packages.AddAsync(Samples.Package(), Samples.Seeded, Token);
        Builds.All = [Builds.All[0] with { PackageId = package.Id }];

        await UntilAsync(() => Assert.Equal(package.Id, page.FindComponent<NetworkStep>().Instance.Model.Request.PackageId));
    }

    [Fact]
    public async Task Wizard_EmptyName_StaysOnTheFirstStepWithErrorsAtTheFields()
    {
        var page = await OpenAsync(packages: 2);

        await page.InvokeAsync(() => Button(page, "Next").Click());

        Assert.Equal("true", Field(page, "Cluster name").GetAttribute("aria-invalid"));
        Assert.Equal("true", Field(page, "Package").GetAttribute("aria-invalid"));
        Assert.Empty(page.FindAll("table[aria-label='Hosts and roles']"));
    }

    [Fact]
    public async Task Wizard_NameIsTaken_SaysSo()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var page = Render<CreateClusterPage>();

        Field(page, "Cluster name").Change(cluster.Name);
        await page.InvokeAsync(() => Button(page, "Next").Click());

        Assert.Contains("A cluster named", page.Find(".field-error").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_FileOfThePackageIsMissing_SaysSoAndSelectsAnotherOne()
    {
        await AddUsableHostsAsync();
        var (missing, other) = (Samples.Package(), Samples.Package());
        missing.FileState = PackageFileState.Missing;
        await Packages.AddAsync(missing, Samples.Seeded, Token);

        var page = Render<CreateClusterPage>();
        await Packages.AddAsync(other, Samples.Seeded, Token);
        var later = Render<CreateClusterPage>();

        Assert.Contains("cannot be used", Field(page, "Package").TextContent, StringComparison.Ordinal);
        Assert.Contains("Restore the file", page.Find(".field-error").TextContent, StringComparison.Ordinal);
        Assert.Equal(other.Id.ToString(), Field(later, "Package").GetAttribute("value"));
        Assert.Empty(later.FindAll(".field-error"));
    }

    [Fact]
    public async Task Wizard_SimulatorPackage_IsMarkedFromTheFirstStepOn()
    {
        await AddUsableHostsAsync();
        await Packages.AddAsync(Samples.Package(isSimulator: true), Samples.Seeded, Token);

        var page = Render<CreateClusterPage>();

        Assert.Contains(
            "Simulator: not Kubernetes, for trying out the panel",
            page.Find("header.page-head").TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Wizard_NoMaster_StaysOnNodes()
    {
        var page = await OpenAsync();
        ToNodes(page);
        Button(page, "Clear").Click();

        await page.InvokeAsync(() => Button(page, "Next").Click());

        Assert.Contains("at least one master", page.Find(".notice.tone-bad").TextContent, StringComparison.Ordinal);
        Assert.NotEmpty(page.FindAll("table[aria-label='Hosts and roles']"));
    }

    [Fact]
    public async Task Wizard_EvenNumberOfMasters_AdvisesAnOddNumber()
    {
        var page = await OpenAsync();
        ToNodes(page);
        Button(page, "Clear").Click();

        Choose(page, "master1", "Master");
        Choose(page, "master2", "Master");

        Assert.Contains("Two masters tolerate no loss", page.Find(".notice.tone-warn").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_HostOfAnotherCluster_CannotBeSelected()
    {
        var (cluster, _, _) = await AddDeploymentAsync();
        var page = Render<CreateClusterPage>();
        Field(page, "Cluster name").Change("second");
        await page.InvokeAsync(() => Button(page, "Next").Click());
        await ClickAsync(page, "Choose existing hosts");

        Assert.Empty(page.FindAll("input[type=radio]"));
        Assert.Contains($"it is in cluster {cluster.Name}", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_ManyUnavailableHosts_ListsTwentyAndCountsTheOthers()
    {
        var page = await OpenAsync();
        ToNodes(page);
        var (model, usable) = (page.FindComponent<NodesStep>().Instance.Model, page.FindComponents<NodeRow>().Count);
        var unapproved = Enumerable
            .Range(1, 25)
            .Select(i => new Core.Hosts.Host
            {
                Name = $"new{i}",
                Address = $"10.9.0.{i}",
                CredentialId = Guid.Empty,
            });
        model.SetHosts([.. unapproved, .. model.Inventory]);

        var table = Render<RolesTable>(p => p.Add(t => t.Model, model));

        Assert.Equal((usable * 3, usable + 10), (table.FindAll("[type=radio]").Count, table.FindComponents<NodeRow>().Count));
        Assert.Equal("… and 15 more hosts that are not available.", table.Find("td[colspan]").TextContent);
    }

    [Fact]
    public async Task Wizard_InvalidPodCidr_StaysOnNetworkWithAnErrorAtTheField()
    {
        var page = await OpenAsync();
        ToNetwork(page);

        Field(page, "Pod CIDR").Change("not a subnet");
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());

        Assert.Equal("true", Field(page, "Pod CIDR").GetAttribute("aria-invalid"));
        Assert.Empty(page.FindAll(".outcome"));
    }

    [Fact]
    public async Task Wizard_Plan_ShowsEveryCommandAsText()
    {
        var page = await OpenAsync();
        await ToPlanAsync(page);
        var plan = (await PreviewAsync()).Plan;

        Assert.Equal(plan.Stages.Select(s => s.Title.English), page.FindAll(".plan-title").Select(t => t.TextContent));
        page.FindAll(".plan-stages > li > div > .disclosure")[0].Click();
        page.Find(".plan-host > .disclosure").Click();
        page.Find(".plan-command > .disclosure").Click();
        var command = plan.Stages[0].Hosts[0].Commands[0];
        Assert.Equal(command.Script, page.Find(".plan-command pre.script").TextContent);
    }

    [Fact]
    public async Task Wizard_PackageFixesThePodCidr_PresetsIt()
    {
        await AddUsableHostsAsync();
        await AddPackageWithNetworksAsync();
        var page = Render<CreateClusterPage>();
        ToNetwork(page);
        Assert.Equal("100.64.0.0/10", Field(page, "Pod CIDR").GetAttribute("value"));

        Field(page, "Pod network").Change("conf/net/other.yaml");
        Assert.Equal("10.42.0.0/16", Field(page, "Pod CIDR").GetAttribute("value"));
        Assert.DoesNotContain("Pod MTU", page.Markup, StringComparison.Ordinal);

        Field(page, "Pod CIDR").Change("10.50.0.0/16");
        Field(page, "Pod network").Change("conf/net/calico.yaml");
        Assert.Equal("10.50.0.0/16", Field(page, "Pod CIDR").GetAttribute("value"));
        Field(page, "Pod MTU").Change("x");
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());

        Assert.Equal("true", Field(page, "Pod MTU").GetAttribute("aria-invalid"));
    }

    [Fact]
    public async Task Wizard_Plan_ShowsTheManifestsDiff()
    {
        var page = await OpenAsync();
        await ToPlanAsync(page);

        var diff = page.Find("pre.diff");
        Assert.Equal(
            (await PreviewAsync()).ManifestDiff.Split('\n', StringSplitOptions.RemoveEmptyEntries),
            diff.Children.Select(c => c.TextContent)
        );
        Assert.Contains("+              value: \"can-reach=$(NODE_IP)\"", diff.QuerySelectorAll(".tone-ok").Select(l => l.TextContent));
        Assert.Contains("no time at a shutdown", Assert.Single(page.FindAll(".notice.tone-warn")).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_OwnKubeadmConfiguration_IsCheckedAndShownInThePlan()
    {
        var page = await OpenAsync();
        ToNetwork(page);
        page.Find("[aria-label^='Control plane'] .disclosure").Click();
        Field(page, "kubeadm configuration").Change("kind: Deployment");
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());
        Assert.Equal("true", Field(page, "kubeadm configuration").GetAttribute("aria-invalid"));

        Field(page, "kubeadm configuration")
            .Change("apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nport: 1\nmaxPods: 250\n");
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());
        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
        await page.InvokeAsync(() => Button(page, "Review plan").Click());

        var section = page.Find("section[aria-label='kubeadm configuration']");
        Assert.Equal(["+maxPods: 250"], section.QuerySelectorAll(".tone-ok").Select(l => l.TextContent));
        Assert.Contains("KubeletConfiguration.port", page.Find(".notice.tone-warn").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_OwnNetwork_PlanSaysWhatToDoAfterwards()
    {
        var page = await OpenAsync();
        ToNetwork(page);
        Field(page, "Pod network").Change("none");
        await page.InvokeAsync(() => Button(page, "Run preflight").Click());
        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
        await page.InvokeAsync(() => Button(page, "Review plan").Click());

        Assert.Contains(
            "Its nodes stay NotReady until you install one with the Pod CIDR 100.64.0.0/10",
            string.Concat(page.FindAll(".notice.tone-warn").Select(n => n.TextContent)),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("Pod network", page.FindAll(".plan-title").Select(t => t.TextContent));
        Assert.Equal(page.FindAll("[aria-label='Additional settings'] pre.diff").Count, page.FindAll("pre.diff").Count);
    }

    [Fact]
    public async Task Wizard_AddressReportedOnlyByTheHost_MustBeConfirmed()
    {
        var page = await OpenAsync();
        var host = (await Hosts.ListAsync(Token)).First(h => h.Name == "worker1");
        host.Address = "worker1.example.org";
        Sessions.Extra[host.Address] = "address eth0 10.0.0.21/24";
        await Hosts.UpdateAsync(host, Samples.Seeded, Token);
        await ToPlanAsync(page);

        Assert.Contains(
            "worker1 is reached at worker1.example.org, but reports 10.0.0.21 as its address in the cluster.",
            page.Find(".notice.tone-warn:has(input)").TextContent,
            StringComparison.Ordinal
        );
        Assert.True(Button(page, "Create cluster").HasAttribute("disabled"));
        page.Find(".notice.tone-warn input").Change(true);
        await UntilAsync(() => Assert.False(Button(page, "Create cluster").HasAttribute("disabled")));
    }

    [Fact]
    public async Task Wizard_HostHasSeveralAddresses_UsesTheChosenOne()
    {
        await AddUsableHostsAsync();
        await Packages.AddAsync(Samples.Package(), Samples.Seeded, Token);
        var host = (await Hosts.ListAsync(Token)).First(h => h.Name == "worker1");
        host.Facts = host.Facts! with { Addresses = [.. host.Facts.Addresses, "eth1 192.168.56.21/24"] };
        Sessions.Extra[host.Address] = "address eth1 192.168.56.21/24";
        await Hosts.UpdateAsync(host, Samples.Seeded, Token);
        var page = Render<CreateClusterPage>();
        ToNodes(page);
        Button(page, "Suggest: 3 masters, the rest workers").Click();
        Assert.Single(page.FindAll("select[aria-label^='Node address of']"));

        page.Find("select[aria-label='Node address of worker1']").Change("192.168.56.21");
        Button(page, "Next").Click();
        Button(page, "Run preflight").Click();
        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
        await page.InvokeAsync(() => Button(page, "Review plan").Click());

        Assert.Contains("worker1 (192.168.56.21)", page.Find("section[aria-label='Summary']").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_DoubleClickOnCreate_StartsOnce()
    {
        var page = await OpenAsync();
        await ToPlanAsync(page);
        Deployments.CreateGate = new TaskCompletionSource();

        // Both clicks use the handler of the first render.
        var click = page.FindComponents<MudButton>()
            .Single(b => b.Markup.Contains("Create cluster", StringComparison.Ordinal))
            .Instance.OnClick;
        var first = page.InvokeAsync(() => click.InvokeAsync());
        var second = page.InvokeAsync(() => click.InvokeAsync());
        Deployments.CreateGate.SetResult();
        await Task.WhenAll(first, second);

        Assert.Equal(1, Deployments.Created);
        var deployment = Assert.Single(await Deployments.ListAsync(null, 10, Token));
        Assert.Equal("maria", deployment.CreatedBy);
        Assert.EndsWith($"/deployments/{deployment.Id}", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_PlanHasChanged_ShowsTheNewOneAndDoesNotStart()
    {
        var page = await OpenAsync();
        await ToPlanAsync(page);
        var host = (await Hosts.ListAsync(Token)).First(h => h.Name == "worker1");
        host.Facts = host.Facts! with { HostName = "renamed" };
        await Hosts.UpdateAsync(host, Samples.Seeded, Token);

        await page.InvokeAsync(() => Button(page, "Create cluster").Click());

        Assert.Equal(0, Deployments.Created);
        Assert.Contains("Something changed since this plan was shown", page.Find(".notice.tone-bad").TextContent, StringComparison.Ordinal);
    }

    private Task<OfflinePackage> AddPackageWithNetworksAsync()
    {
        var package = Samples.Package();
        return Packages.AddAsync(
            new()
            {
                FileName = package.FileName,
                Path = package.Path,
                Size = package.Size,
                Sha256 = package.Sha256,
                Manifest = package.Manifest with
                {
                    CniManifests = ["conf/net/calico.yaml", "conf/net/other.yaml"],
                    CniTexts = new Dictionary<string, string>
                    {
                        ["conf/net/calico.yaml"] = Samples.Calico,
                        ["conf/net/other.yaml"] = Samples.OtherNetwork,
                    },
                },
            },
            Samples.Seeded,
            Token
        );
    }

    private static void Choose(IRenderedComponent<CreateClusterPage> page, string host, string role) =>
        page.Find($"input[aria-label='{host}: {role}']").Change("on");

    private async Task ToPlanAsync(IRenderedComponent<CreateClusterPage> page)
    {
        ToPreflight(page);
        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
        await page.InvokeAsync(() => Button(page, "Review plan").Click());
    }

    private async Task<PlanPreview> PreviewAsync()
    {
        var hosts = await Hosts.ListAsync(Token);
        return await Services
            .GetRequiredService<DeploymentService>()
            .PreviewAsync(
                new ClusterRequest
                {
                    Name = "demo",
                    Settings = HardeningProfile.Choose(new(), HardeningLevel.Standard),
                    PackageId = (await Packages.ListAsync(Token))[0].Id,
                    MasterHostIds = [.. hosts.Where(h => h.Name.StartsWith("master", StringComparison.Ordinal)).Select(h => h.Id)],
                    WorkerHostIds = [.. hosts.Where(h => h.Name.StartsWith("worker", StringComparison.Ordinal)).Select(h => h.Id)],
                },
                Token
            );
    }
}
