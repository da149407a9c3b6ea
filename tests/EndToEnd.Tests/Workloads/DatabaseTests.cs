using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The manual's pages "Run a database" and "Volumes", with Debian's PostgreSQL and stand-ins for local-path and MetalLB.</summary>
[Slow]
public sealed class DatabaseTests
{
    // The lab lacks the manual's version. The cluster starts with an early patch of the lab's, so that it can be upgraded.
    private const string First = "1.34.0";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Rows_FromTheManualsCommands_OutlastChangesOfTheirNode()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var upstream = await LabUpstream.WithAddOnsAsync(await RealPackage.OfAsync(First));
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        await scenario.Lab.SwitchFirewallsOnAsync("h2", "h3");
        await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var user = new Doctor(scenario, api, Guid.Empty);
        var owner = new Owner(scenario, upstream, user);

        var outputs = await FollowTheManualAsync(owner, api.DefaultRequestHeaders.Authorization!.Parameter!);

        Assert.Contains("without the add-on metrics-server", outputs[0], StringComparison.Ordinal);
        Assert.Contains("PostgreSQL", outputs[^1], StringComparison.Ordinal);
        user = new(scenario, api, (await scenario.Backend.Clusters.ListAsync(None)).Single().Id);
        owner = owner with { User = user };
        var volume = Assert.Single(JsonNode.Parse(Json(await user.SucceedsAsync("get", "volumes", "-o", "json")))!.AsArray())!;
        var node = $"{volume["node"]}";
        Assert.Equal("default/data-db-0", $"{volume["claim"]}");
        Assert.InRange((long)volume["usedBytes"]!, 10 << 20, 200 << 20);
        Assert.Equal($"{volume["path"]}", await owner.RunAsync("kubectl get pv -o 'jsonpath={.items[0].spec.local.path}'"));
        await owner.RunAsync($"{owner.Psql} 'create table orders (made text)'");

        await owner.KeepsRowsAsync("a deleted pod", () => owner.RunAsync("kubectl delete pod db-0"));
        await owner.KeepsRowsAsync("a maintenance", async () =>
        {
            var plan = await user.SucceedsAsync("maintain", node, "--restart", "always", "--yes");
            Assert.Contains($"until it is back: default/db-0 ({node})", plan, StringComparison.Ordinal);
        });
        await owner.KeepsRowsAsync("a rebuild", () => user.SucceedsAsync("rebuild", node, "--yes"));
        await owner.KeepsRowsAsync("a move", () => MoveAsync(owner, node == "h2" ? "h3" : "h2"));
        var package = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        await owner.KeepsRowsAsync("an upgrade", () => scenario.DoAsync(new UpgradeCluster(user.Id, [package.Id]), Limit));
        await user.IsHealthyAsync();

        await LoseTheNodeAsync(owner, node == "h2" ? "h3" : "h2");
        var reset = await user.SucceedsAsync("clean", "--all", "--yes");
        Assert.Contains($"{node} keeps its volumes in /opt/local-path-provisioner", reset, StringComparison.Ordinal);
        await scenario.Lab.RunAsync(node, $"test -s {volume["path"]}/data/PG_VERSION");
    }

    private static async Task<List<string>> FollowTheManualAsync(Owner owner, string token)
    {
        var folder = owner.Upstream.Folder;
        await owner.RunAsync($"cp -r '{Repository.Root}/examples/postgres' .");
        var commands = Blocks("database.md", "sh")[0].Replace("\\\n", "", StringComparison.Ordinal);
        commands = Regex.Replace(
            commands.Replace("10.0.0.", owner.Network, StringComparison.Ordinal),
            @"(?<=--version |kube)1\.\d+\.\d+",
            First
        );
        var sources = owner.Upstream.Options.Where(o => o.Split('=')[0] is "--mirror" or "--ca" or "--auth-file");
        var clusterpanel = $"CLUSTERPANEL_URL={owner.Scenario.Panel.Address} CLUSTERPANEL_TOKEN={token} dotnet '{PanelProcess.Program}'";
        List<string> outputs = [];
        foreach (var command in commands.Trim().Split('\n'))
        {
            var more = command.Split(' ') switch
            {
                [_, "package", ..] => owner.Upstream.Options.Where(o => o != "--version=1.34").Append("--cache=cache"),
                [_, "images", "save", ..] => sources.Append("--cache=cache"),
                _ => ["--yes"],
            };
            var ofPanel =
                $"cd '{folder}' && {Regex.Replace(command, "^clusterpanel", clusterpanel)} {string.Join(' ', more)} 2>&1 < /dev/null";
            outputs.Add(
                command.StartsWith("clusterpanel", StringComparison.Ordinal)
                    ? await Shell.RunAsync("sh", [], Limit, ofPanel)
                    : await owner.RunAsync(command)
            );
            await owner.User.NoteAsync($"{command}\n{outputs[^1]}");
        }

        return outputs;
    }

    private static async Task MoveAsync(Owner owner, string node)
    {
        var files = Blocks("volumes.md", "yaml");
        await File.WriteAllTextAsync($"{owner.Upstream.Folder}/copy.yaml", files[0], None);
        await File.WriteAllTextAsync($"{owner.Upstream.Folder}/claim.yaml", files[1], None);
        var scripts = Blocks("volumes.md", "sh");

        await owner.RunAsync(string.Join('\n', scripts[0].Trim().Split('\n')[..^1]));
        await owner.RunAsync(scripts[1].Replace("worker2", node, StringComparison.Ordinal));

        Assert.Matches($@"default/data-db-0 +{node} ", await owner.User.SucceedsAsync("get", "volumes"));
    }

    private static async Task LoseTheNodeAsync(Owner owner, string node)
    {
        var address = owner.Scenario.Lab.Hosts.Single(h => h.Name == node).Address;
        var removal = await owner.User.SucceedsAsync("clean", "--node", address, "--accept", "local-volumes", "--yes");
        Assert.Contains($"{node} keeps its volumes in", removal, StringComparison.Ordinal);
        await owner.User.HasAsync($"{node} has left .* default/data-db-0 in /opt/local-path-provisioner/", "");

        await using (var browser = await owner.Scenario.BrowseAsync())
        {
            await browser.SignInAsync(owner.Scenario.AdministratorPassword);
            await browser.Page.GotoAsync($"/clusters/{owner.User.Id}");
            await browser.Page.GetByText("has left the cluster").First.WaitForAsync();
            await browser.ShootAsync("volume-finding");
            await browser.OpenTabAsync("Nodes");
            var table = browser.Page.GetByRole(AriaRole.Table, new() { Name = "Volumes on nodes" });
            await Assertions.Expect(table).ToContainTextAsync("MiB");
            await Assertions.Expect(table).ToContainTextAsync("Has left");
            await browser.ShootAsync("volumes", whole: true);
            await browser.OpenTabAsync("Backups");
            await browser.Page.GetByText("The data in volumes is not in a backup.").WaitForAsync();
            await browser.ShootAsync("backups-without-volumes");
        }

        await owner.RunAsync("kubectl delete statefulset db; kubectl delete pvc data-db-0");
        await owner.User.IsHealthyAsync();
    }

    private static List<string> Blocks(string page, string language) =>
        [.. File.ReadAllText(Path.Combine(Repository.Root, "docs", page)).Split($"```{language}\n").Skip(1).Select(b => b.Split("```")[0])];

    // Notes follow on standard error.
    private static string Json(string output) => output[..(output.LastIndexOf(']') + 1)];

    // Works on another computer, in the folder with the manual's files.
    private sealed record Owner(Scenario Scenario, LabUpstream Upstream, Doctor User)
    {
        private readonly List<string> _rows = [];

        public string Network => Scenario.Lab.Hosts[0].Address[..^2];

        public string Psql => $"psql --host {Network}160 --username postgres --no-align --tuples-only --command";

        public Task<string> RunAsync(string script) =>
            Scenario.Lab.OutsideAsync(
                "sh",
                "-ec",
                $"cd '{Upstream.Folder}'; export HOME=$PWD PATH=$PWD:$PATH KUBECONFIG=$PWD/db.kubeconfig no_proxy='*' NO_PROXY='*'\n"
                    + $"export PGPASSWORD=of-the-lab PGCONNECT_TIMEOUT=5\n{script}"
            );

        /// <summary>Writes a row, makes a change, and expects all rows so far at the same address.</summary>
        public async Task KeepsRowsAsync(string change, Func<Task> make)
        {
            _rows.Add(change);
            await RunAsync($"{Psql} \"insert into orders values ('{change}')\"");

            await make();

            var rows = await RunAsync(
                $"timeout 115 sh <<'END'\nuntil {Psql} 'select made from orders' 2> /dev/null; do sleep 1; done\nEND"
            );
            await User.NoteAsync($"after {change}: {rows.ReplaceLineEndings(", ")}");
            Assert.Equal(_rows, rows.Trim().Split('\n'));
        }
    }
}
