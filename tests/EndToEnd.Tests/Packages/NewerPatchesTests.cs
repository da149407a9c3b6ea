using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary><c>build/newer-patches</c>, which the weekly workflow runs, against <c>lab/upstream</c>.</summary>
[Slow]
public sealed class NewerPatchesTests
{
    private const string Containerd = FakeUpstream.ContainerdVersion;

    [Fact]
    public async Task Script_UpstreamHasANewerPatch_FailsAndPrintsTheRow()
    {
        await using var upstream = await LabUpstream.AsDefaultsAsync(await RealPackage.OfAsync("1.34"));
        var runc = $"runc\t1.34\t{FakeUpstream.RuncVersion}\topencontainers/runc\n";

        Assert.Equal((0, ""), await RunAsync($"# a comment\ndate\t2027-01-04\n{Row(Containerd)}{runc}"));
        Assert.Equal((1, Row(Containerd)), await RunAsync($"{Row(Containerd[..^1] + "0")}{runc}"));
        Assert.Equal((1, ""), await RunAsync(Row("0.1.0")));
        Assert.Equal((2, ""), await RunAsync("traefik\t1.31\t3.7.1\ttraefik/traefik\n"));

        static string Row(string version) => $"containerd\t1.34\t{version}\tcontainerd/containerd\n";

        async Task<(int, string)> RunAsync(string rows)
        {
            var table = Path.Combine(upstream.Folder, "versions.tsv");
            await File.WriteAllTextAsync(table, rows, CancellationToken.None);
            var script = Path.Combine(Repository.Root, "build", "newer-patches");
            string[] command = [script, table, $"https://{upstream.Option("mirror=files")}/github.com"];
            string[] variables = [$"GIT_SSL_CAINFO={upstream.Option("ca")}", "no_proxy=*"];
            var (code, output, _) = await Shell.TryAsync("env", [.. variables, .. command], TimeSpan.FromMinutes(1));
            return (code, output);
        }
    }
}
