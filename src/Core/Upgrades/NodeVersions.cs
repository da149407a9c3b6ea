using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Reads the versions of all nodes through a master's own API server.</summary>
internal static class NodeVersions
{
    private const int MaxNodes = 10_000;
    private const int MaxNameLength = 253;

    public static readonly ReadCommand List = new("nodes");

    /// <summary>The command, for plans.</summary>
    public static PlannedCommand Plan =>
        List.Plan(UpgradesMessages.ReadNodes, ShellScript.Text("node-versions", ("KUBECTL", KubeadmText.Kubectl)));

    /// <summary>Parses the output of <see cref="Plan"/>.</summary>
    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static IReadOnlyList<NodeVersion> Parse(string hostName, CommandResult result) =>
        HostAnswer.Read(hostName, UpgradesMessages.Nodes, result.Output, Parse);

    // Lines "NAME VERSION READY". A Node that has just been created has only a name.
    private static IReadOnlyList<NodeVersion> Parse(string output) =>
        HostAnswer.List(
            UpgradesMessages.NodeList,
            output
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split(' '))
                .Select(w => new NodeVersion(
                    HostAnswer.Text(UpgradesMessages.NodeName, w[0], MaxNameLength),
                    KubernetesVersion.TryParse(w.ElementAtOrDefault(1), out var version) ? version : null,
                    w.ElementAtOrDefault(2) == "True"
                )),
            MaxNodes
        );
}
