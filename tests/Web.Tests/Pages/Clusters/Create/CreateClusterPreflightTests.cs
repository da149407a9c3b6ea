using Bunit;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class CreateClusterPreflightTests : CreateClusterPageContext
{
    [Fact]
    public async Task Wizard_PreflightFails_NamesTheFixAndBlocksTheNextStep()
    {
        Sessions.Extra["10.0.0.22"] = "leftover /etc/kubernetes/kubelet.conf";
        var page = await OpenAsync();
        ToPreflight(page);

        Assert.Contains("worker2", page.Find("table[aria-label='Issues to fix'] tbody").TextContent, StringComparison.Ordinal);
        Assert.True(Button(page, "Review plan").HasAttribute("disabled"));
    }

    [Fact]
    public async Task Wizard_CheckAgainAfterAFix_AllowsTheNextStep()
    {
        Sessions.Extra["10.0.0.22"] = "leftover /etc/kubernetes/kubelet.conf";
        var page = await OpenAsync();
        ToPreflight(page);

        Sessions.Extra.Clear();
        await page.InvokeAsync(() => Button(page, "Check again").Click());

        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
    }

    [Fact]
    public async Task Wizard_PreflightWarns_MustBeAcceptedAndIsKeptWithTheDeployment()
    {
        Sessions.Extra["10.0.0.22"] = "swap /swapfile";
        var page = await OpenAsync();
        ToPreflight(page);
        Assert.True(Button(page, "Review plan").HasAttribute("disabled"));

        await page.InvokeAsync(() => page.Find(".notice.tone-warn input").Change(true));
        await page.InvokeAsync(() => Button(page, "Review plan").Click());
        await page.InvokeAsync(() => Button(page, "Create cluster").Click());

        var deployment = Assert.Single(await Deployments.ListAsync(null, 10, Token));
        var warning = Assert.Single((await Deployments.ReadPlanAsync(deployment.Id, Token)).AcceptedWarnings!).English;
        Assert.StartsWith("Swap of worker2: /swapfile. ", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("10.0.0.22", true)]
    [InlineData("10.0.0.21", false)]
    public async Task Wizard_WarningIsMeasuredAgain_StaysAcceptedOnlyOnItsHost(string address, bool isAccepted)
    {
        Sessions.Extra["10.0.0.22"] = "swap /swapfile";
        var page = await OpenAsync();
        ToPreflight(page);
        await page.InvokeAsync(() => page.Find(".notice.tone-warn input").Change(true));

        Sessions.Extra[address] = "swap /dev/sda5";
        await page.InvokeAsync(() => Button(page, "Check again").ClickAsync(new()));

        Assert.Contains("/dev/sda5", page.Markup, StringComparison.Ordinal);
        Assert.Equal(!isAccepted, Button(page, "Review plan").HasAttribute("disabled"));
    }

    [Fact]
    public async Task Wizard_FixInPreflight_ShowsTheCommandRunsItAndReadsOnlyThisHostAgain()
    {
        Sessions.Extra["10.0.0.22"] = "hostname localhost";
        var page = await OpenAsync();
        var dialogs = RenderDialogs();
        ToPreflight(page);
        await page.InvokeAsync(() => page.Find("button[aria-label='Fix Hostname on worker2']").Click());
        Assert.StartsWith("# worker2\necho worker2 |", dialogs.Find("pre[aria-label='Commands']").TextContent, StringComparison.Ordinal);
        Sessions.Extra.Clear();
        Sessions.Ran.Clear();

        await ClickAsync(dialogs, "Fix worker2");

        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
        Assert.All(Sessions.Ran, r => Assert.Equal("worker2", r.Host));
        Assert.Equal("Fix the host for the check Hostname", Sessions.Ran[0].Command.Summary);
    }

    // The panel knows these faults since the hosts were added.
    [Fact]
    public async Task Wizard_HostsWithKnownFaults_LeadsToPreflightWhichFindsAll()
    {
        var page = await OpenAsync();
        foreach (var host in (await Hosts.ListAsync(Token)).Where(h => h.Name.StartsWith("worker", StringComparison.Ordinal)))
        {
            host.Facts = host.Facts! with { HostName = "localhost", Architecture = "arm64" };
            await Hosts.UpdateAsync(host, Samples.Seeded, Token);
            Sessions.Extra[host.Address] = "hostname localhost\nmachine aarch64";
        }

        ToPreflight(page);

        Assert.NotEmpty(page.FindAll("button[aria-label='Fix Hostname on worker1, worker2']"));
        Assert.Contains("Architecture", page.Find("table[aria-label='Issues to fix'] tbody").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_ContainerdDoesNotFit_IsReconfiguredOrReplacedAsTheUserChooses()
    {
        Sessions.Extra["10.0.0.22"] = "command containerd\nruntime containerd 1.7.24 without CRI";
        var page = await OpenAsync();
        var dialogs = RenderDialogs();
        ToPreflight(page);
        await page.InvokeAsync(() => page.Find("button[aria-label='Fix Runtime on worker2']").Click());
        Assert.Equal(2, dialogs.FindAll("input[name=fix]").Count);
        Assert.Contains("config \"$command\"", dialogs.Find("pre[aria-label='Commands']").TextContent, StringComparison.Ordinal);

        await dialogs.InvokeAsync(() => dialogs.FindAll("input[name=fix]")[1].Change("on"));
        var replace = dialogs.Find("pre[aria-label='Commands']").TextContent["# worker2\n".Length..];
        Sessions.Extra.Clear();
        Sessions.Ran.Clear();
        await ClickAsync(dialogs, "Fix worker2");

        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
        Assert.Contains("containers run on this host", replace, StringComparison.Ordinal);
        Assert.EndsWith(replace, Sessions.Ran[0].Command.Script, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wizard_HostWasFixed_OffersToUndoIt()
    {
        Sessions.Extra["10.0.0.22"] = "fix hostname";
        var page = await OpenAsync();
        var dialogs = RenderDialogs();
        ToPreflight(page);

        await page.InvokeAsync(() => page.Find("button[aria-label='Undo the fix: Hostname']").Click());
        Sessions.Extra.Clear();
        await ClickAsync(dialogs, "Undo on worker2");

        await UntilAsync(() => Assert.Empty(page.FindAll("table[aria-label='Fixed by the panel']")));
        Assert.Contains(Sessions.Ran, r => r.Host == "worker2" && r.Command.Summary == "Undo the fix for the check Hostname");
    }
}
