using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Scripts that remove a cluster from a host. They delete only what is known to be the panel's or Kubernetes', and undo only what is still
/// as the panel left it. See docs/adr/0004.
/// </summary>
internal static class HostRestore
{
    /// <summary>The maximum number of remains or differences that users see.</summary>
    public const int MaxLines = 100;

    /// <summary>The functions that every script needs which changes the host.</summary>
    public static string Functions { get; } =
        Scripts("cleaning-functions", "known-paths-functions", "detach-function", "put-aside-functions");

    /// <summary>Prints how the host's state differs from the record, in at most 60 lines and without the panel's own changes.</summary>
    public static string Differences { get; } = ShellScript.Text("host-differences", ("TREES", string.Join(' ', HostSnapshot.Trees)));

    /// <summary>Removes the panel's own folder. A host that was only claimed has nothing else but the fixes of preflight.</summary>
    public static string Release { get; } =
        Scripts("cleaning-functions", "put-aside-functions", "unmount-data-function", "undo-fixes", "release-host");

    /// <summary>Starts the runtimes, because only they know their pods and their other users.</summary>
    public static string StartRuntimes(string unit) => ShellScript.Text("start-runtimes", ("RUNTIME", unit));

    /// <summary>Ends the pods, and deletes the node's keys and data. Needs <see cref="Functions"/>.</summary>
    public static string RemoveNode(NodeRole role, string beforeDeletion = "remove-admin-login") =>
        ShellScript.Text(
            "remove-node",
            ("IS_MASTER", role == NodeRole.ControlPlane ? "yes" : "no"),
            ("BEFORE_DELETION", ShellScript.Text(beforeDeletion))
        );

    /// <summary>Removes the node, and stops a container runtime that the panel has installed and nobody else uses.</summary>
    public static string Reset(ClusterSpec spec, NodeRole role)
    {
        var runtime = ContainerRuntimes.Of(spec);
        return ShellScript.Text(
            "reset-host",
            ("REMOVE_NODE", Functions + "\n" + RemoveNode(role)),
            ("LEAVE_RUNTIMES", LeaveRuntimes),
            ("MARK", runtime.Mark()),
            ("CLUSTER_IMAGES", runtime.ClusterImages),
            ("REMOVE_IMAGE", runtime.RemoveImage),
            ("UNPIN", ImagePins.ExistIn(spec) ? ImagePins.UnpinAll : "")
        );
    }

    /// <summary>After a change of the runtime, a host can have two. Docker comes first, because it can need containerd.</summary>
    public static string LeaveRuntimes { get; } =
        ForRuntimes("leave-runtime", r => [("USERS_FUNCTION", r.UsersFunction), ("FILES", r.InstalledFiles), ("STOP", r.Stop)]);

    /// <summary>Undoes everything else. It needs <see cref="Functions"/>, and can run again after an interruption.</summary>
    /// <param name="network">From <see cref="ClusterNetwork"/>.</param>
    public static string Undo(string network) =>
        ShellScript.Text(
            "clean-host",
            ("NETWORK_FUNCTIONS", network),
            ("TREES", string.Join(' ', HostSnapshot.LinkedTrees.Concat(HostSnapshot.Trees))),
            (
                "REMOVE_RUNTIMES",
                ForRuntimes("remove-runtime", r =>
                    [
                        ("RUN", string.Join(' ', r.Trees.Where(t => t.StartsWith("/run/", StringComparison.Ordinal)))),
                        ("CONTENT", string.Join(' ', r.Content)),
                    ]
                )
            ),
            ("OTHER_HOSTS", HostsFile.Original),
            ("TURN_GUARDS_ON", HostGuards.TurnOn)
        );

    /// <summary>Prints the cluster's remains, one per line, or "clean".</summary>
    public static string Left(ClusterSpec spec, params IEnumerable<ClusterMember> leaving) =>
        ShellScript.Text("left-on-host", ("NETWORK_FUNCTIONS", ClusterNetwork.Functions(spec, leaving)));

    /// <summary>Parses the output of <see cref="Left"/>. Empty if the host is clean.</summary>
    public static IReadOnlyList<string> ParseLeft(CommandResult result) =>
        result.FirstLines(MaxLines) is var lines && lines is ["clean"] ? [] : lines;

    private static string Scripts(params string[] names) => string.Join('\n', names.Select(n => ShellScript.Text(n)));

    private static string ForRuntimes(string script, Func<IContainerRuntime, (string, object)[]> arguments) =>
        string.Join(
            '\n',
            ContainerRuntimes
                .All.Reverse()
                .Select(r => ShellScript.Text(script, [("RUNTIME", r.Unit), ("MARK", r.Mark()), ("DATA", r.Data), .. arguments(r)]))
        );
}
