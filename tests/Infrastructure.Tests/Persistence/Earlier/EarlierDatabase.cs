using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>For tests that start with the database of an earlier version.</summary>
internal static class EarlierDatabase
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <summary>Claims a deployment, and runs it with the real steps.</summary>
    public static async Task<Lease> RunNextAsync(this TestPanel panel, FakeSessions sessions)
    {
        var lease = (await panel.Leases.ClaimAsync("panel-2", Stop))!;
        var runner = new DeploymentRunner(
            panel.Deployments,
            panel.Leases,
            panel.Log,
            panel.Clusters,
            panel.Packages,
            panel.Hosts,
            panel.Credentials,
            sessions,
            EarlierPlans.Catalog,
            new PanelIdentity(panel.Get<PanelId>().Value, "panel-2"),
            LogLimits.Default,
            TimeProvider.System,
            new RsaKeys(),
            new(new FakeBackupStore(), new MemoryFolder(), TimeProvider.System),
            panel.Get<IKubeconfigStore>(),
            new FakePackagePieces(),
            new FakeImageStore(),
            new FakeHealthVerdicts()
        );

        await runner.RunAsync(lease, TimeProvider.System.GetTimestamp(), Stop);
        return lease;
    }

    public static string Json<T>(T? value)
        where T : class => JsonColumn<T>.Write(value!);

    // The current text of an object contains everything of the stored one.
    public static async Task AssertKeptAsync(this TestPanel panel, FormattableString query, string now)
    {
        await using var db = panel.OpenDatabase();
        var stored = (await db.Database.SqlQuery<string>(query).ToListAsync(Stop)).Single();
        AssertKept("$", JsonNode.Parse(stored), JsonNode.Parse(now));
    }

    public static void AssertKept(string path, JsonNode? before, JsonNode? now)
    {
        switch (before)
        {
            case JsonObject members:
                foreach (var (name, value) in members)
                {
                    AssertKept($"{path}.{name}", value, now?[name]);
                }

                break;
            case JsonArray items:
                Assert.True(items.Count == now?.AsArray().Count, $"{path} had {items.Count} items.");
                for (var i = 0; i < items.Count; i++)
                {
                    AssertKept($"{path}[{i}]", items[i], now![i]);
                }

                break;
            default:
                Assert.True(JsonNode.DeepEquals(before, now), $"{path} was {before?.ToJsonString()} and is {now?.ToJsonString()}.");
                break;
        }
    }

    public static string Read(string name, [CallerFilePath] string file = "") =>
        File.ReadAllText(Path.Combine(Path.GetDirectoryName(file)!, $"{name}.sql"));
}
