using System.Text.RegularExpressions;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The command line stores hosts under names such as host-10-0-0-11, and people see the names of their Nodes.</summary>
[Slow]
public sealed partial class OneNameTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task PagesAndCommands_AfterInit_CallHostsByTheirNodes()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var (package, key) = (await RealPackage.AnyAsync(), await LabPackage.MakeAsync("hosts", "key"));
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var (backend, lab) = (scenario.Backend, scenario.Lab);
        string[] init = ["init", "--master", lab.Hosts[0].Address, "--node", lab.Hosts[1].Address, "--pkg-url", package, "--pk", key];
        await new Doctor(scenario, api, Guid.Empty).SucceedsAsync([.. init, "--accept-new-host-keys", "--yes"]);
        var creation = (await backend.Journal.ListAsync(null, 2, None))[^1];
        var user = new Doctor(scenario, api, creation.ClusterId);
        List<string> storedNames = [];
        await RunAsync("backups", "create", "--yes");
        var worker = (await backend.Hosts.ListAsync(None)).Single(h => h.Address == lab.Hosts[1].Address);
        var routes = PageRoutes.Of(user.Id, worker.Id, creation.Id, (await backend.Backups.ListAsync(user.Id, None))[0].Id);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);

        await VisitAsync();
        await lab.DoAsync("kill", "h2");
        await user.FindsAsync("does not respond", "Remove");
        await VisitAsync();

        Assert.Matches(StoredName(), (await backend.Hosts.ListAsync(None)).Single(h => h.Id == worker.Id).Name);
        Assert.True(storedNames.Count == 0, string.Join('\n', storedNames.Distinct()));

        // A host's own page has its stored name. So has the audit log, whose entries must not change when a host changes its hostname.
        async Task VisitAsync()
        {
            await RunAsync("doctor");
            await RunAsync("rebuild", "h2", "--dry-run");
            foreach (var (route, path) in routes.Where(r => r.Route is not ("/hosts/{Id:guid}" or "/audit")))
            {
                await browser.Page.GotoAsync(path);
                await new PageCamera(browser).LoadedAsync();
                Search(route, await browser.Page.Locator("body").AriaSnapshotAsync());
            }
        }

        async Task RunAsync(params string[] command) => Search(command[0], (await user.RunAsync(command)).Output);

        void Search(string place, string text) => storedNames.AddRange(StoredName().Matches(text).Select(line => $"{place}: {line}"));
    }

    // Links, and the names of risks, are for programs.
    [GeneratedRegex(@"^(?!.*(/url:|--accept)).*host-10-.*", RegexOptions.Multiline)]
    private static partial Regex StoredName();
}
