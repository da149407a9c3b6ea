using Bunit;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class PreflightFixesTests : WebTestContext
{
    [Fact]
    public async Task Step_AllPassed_IsGreenAndFolded()
    {
        var step = await CheckAsync("", "");

        Assert.Equal("All hosts passed.", step.Find(".outcome .tone-ok").TextContent.Trim());
        Assert.Empty(step.FindAll("table, input"));
        await step.InvokeAsync(() => step.Find(".disclosure").Click());
        Assert.Single(step.FindAll("table.preflight"));
    }

    [Fact]
    public async Task Step_Warning_IsNotGreen() => Assert.Single((await CheckAsync("swap /swapfile", "")).FindAll(".outcome .tone-warn"));

    [Fact]
    public async Task Fix_DifferentOldInterfaces_RunsOnAllHostsAtOnce()
    {
        var dialogs = RenderDialogs();
        var step = await CheckAsync("address cni0 10.244.0.1/24", "address flannel.1 10.244.1.0/32");

        await step.InvokeAsync(() => step.Find("button[aria-label='Fix Interfaces on worker1, worker2']").Click());
        await ClickAsync(dialogs, "Fix worker1, worker2");

        await UntilAsync(() => Assert.Equal(["worker1", "worker2"], Fixed()));
    }

    [Fact]
    public async Task Fix_EarlierKubernetesOnTwoHosts_RunsOnlyOnTheOneWhoseNameIsTyped()
    {
        var dialogs = RenderDialogs();
        var step = await CheckAsync("leftover /etc/kubernetes/kubelet.conf", "leftover /etc/kubernetes/kubelet.conf");
        await step.InvokeAsync(() => step.Find("button[aria-label^='Fix Leftovers']").Click());
        await dialogs.InvokeAsync(() => dialogs.Find("select").Change("worker2"));

        await dialogs.InvokeAsync(() => dialogs.Find("input").Change("worker1"));
        await ClickAsync(dialogs, "Remove Kubernetes from worker2");
        await UntilAsync(() => Assert.Single(dialogs.FindAll("input[aria-invalid]")));
        Assert.Empty(Fixed());
        await dialogs.InvokeAsync(() => dialogs.Find("input").Change("worker2"));
        await ClickAsync(dialogs, "Remove Kubernetes from worker2");

        await UntilAsync(() => Assert.Equal(["worker2"], Fixed()));
    }

    private List<string> Fixed() =>
        [
            .. Sessions
                .Ran.ToArray()
                .Where(r => r.Command?.Summary.Code == "Preflight.FixHost")
                .Select(r => r.Host)
                .Order(StringComparer.Ordinal),
        ];

    private async Task<IRenderedComponent<PreflightStep>> CheckAsync(string ofWorker1, string ofWorker2)
    {
        (Sessions.Extra["10.0.0.21"], Sessions.Extra["10.0.0.22"]) = (ofWorker1, ofWorker2);
        await AddUsableHostsAsync();
        var package = Samples.Package();
        await Packages.AddAsync(package, Samples.Seeded, Token);
        var model = new CreateClusterModel();
        model.SetHosts(await Hosts.ListAsync(Token));
        (model.Request.Name, model.Request.PackageId) = ("demo", package.Id);
        model.Request.WorkerHostIds = [.. model.Inventory.Where(h => h.Name is "worker1" or "worker2").Select(h => h.Id)];
        var step = Render<PreflightStep>(p => p.Add(s => s.Model, model));
        await UntilAsync(() => Assert.Single(step.FindAll(".outcome .status")));
        return step;
    }
}
