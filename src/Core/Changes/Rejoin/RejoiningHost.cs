using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a host keeps through the cleaning before it joins again.</summary>
/// <param name="Lines">The lines of <c>rejoining-host.sh</c>.</param>
/// <param name="Disk">What it has at the data directory. Null if the cluster has none.</param>
internal sealed record RejoiningHost(HostFacts Facts, ILookup<string, string> Lines, DataDisk? Disk)
{
    private const int LongestState = 100;

    /// <summary>False while the folders of the data directory are not in place.</summary>
    public bool HasItsData => !Lines.Contains("data");

    public bool LacksDataDisk => Lines["data"].Contains("unmounted");

    public static string Script(ClusterSpec spec) => ShellScript.Text("rejoining-host", ("DIRECTORY", spec.DataDirectory ?? ""));

    public static HostCommand Command(string script) => new(RejoinMessages.ReadHost, script, TimeSpan.FromSeconds(30));

    /// <exception cref="HostException">The host does not respond, or its answer is invalid.</exception>
    public static async Task<RejoiningHost> ReadAsync(
        ClusterSpec spec,
        ClusterMember node,
        IHostSession session,
        CancellationToken cancellationToken
    )
    {
        var result = await session.RunAsync(HostFactsScript.Command, cancellationToken);
        // Without the panel's time, because no check here needs the clock.
        var facts = HostFactsScript.Parse(node.HostName, result, default).Clean(result.Redactor);
        var output = (await session.RunAsync(Command(Script(spec)), cancellationToken)).Output;
        var lines = HostAnswer.Read(node.HostName, HostsMessages.Facts, output, Parse);
        if (spec.DataDirectory is not { } directory)
        {
            return new(facts, lines, null);
        }

        result = await session.RunAsync(
            Command(DataDirectory.Examine(directory, ContainerRuntimes.Of(spec), node.Role)),
            cancellationToken
        );
        // Content and an installed runtime would be obstacles on a new host, but here they belong to the node.
        var ofDisk = result.Output.Split('\n').Where(line => line.Split(' ')[0] is not ("content" or "installed"));
        return new(facts, lines, DataDisk.Parse(node.HostName, directory, string.Join('\n', ofDisk)));
    }

    public static ILookup<string, string> Parse(string output) =>
        HostAnswer
            .Lines(output)
            .SelectMany(line => line, (line, value) => (line.Key, Value: HostAnswer.Text("state", value, LongestState)))
            .ToLookup(line => line.Key, line => line.Value);

    /// <summary>
    /// True if the panel has installed a runtime. Also true while the data directory is not in place: the mark is on its disk, and such a
    /// cluster allows only the panel's runtime.
    /// </summary>
    public bool IsOurs(string program) => Lines["ours"].Contains(program) || !HasItsData;

    /// <summary>The cluster's runtime once it has been started. Null if the host has none.</summary>
    public InstalledRuntime? Started(ClusterSpec spec) =>
        Facts.Runtimes.FirstOrDefault(r => r.Program == ContainerRuntimes.Of(spec).Program) switch
        {
            { } found when spec.Runtime == RuntimeKind.Containerd => found with { State = Lines["containerd"].FirstOrDefault(found.State) },
            { State: "stopped" or "unresponsive" } found => found with { State = "running" },
            var found => found,
        };

    /// <summary>True if the host needs no runtime from the package.</summary>
    public bool KeepsRuntime(ClusterSpec spec) =>
        Started(spec) is { } runtime && ContainerRuntimes.Of(spec).WhyUnfit(runtime, spec.Version, spec.CgroupDriver) is null;
}
