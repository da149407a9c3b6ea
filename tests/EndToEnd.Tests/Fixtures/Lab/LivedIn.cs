namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>What an owner adds to servers that have long been nodes: <c>lab/lived-in</c>.</summary>
internal static class LivedIn
{
    public static Task PlantAsync(LabHosts lab, params string[] hosts) => RunAsync(lab, "plant", hosts);

    public static Task HasSurvivedAsync(LabHosts lab, params string[] hosts) => RunAsync(lab, "check", hosts);

    private static async Task RunAsync(LabHosts lab, string action, string[] hosts)
    {
        var script = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "lab", "lived-in"), CancellationToken.None);
        await Task.WhenAll(hosts.Select(h => lab.RunAsync(h, $"bash -c \"$(cat)\" _ {action} >&2", script)));
    }
}
