using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Converts the API's Node objects to <see cref="NodeState"/>.</summary>
internal static class NodeStates
{
    private const string NoRole = "<none>";

    // A Node's name is a DNS subdomain (RFC 1123).
    private const int MaxNameLength = 253;

    private const int MaxRolesLength = 1000;

    // A prefix, a name, a value and the effect of a taint.
    private const int MaxLabelLength = 512;

    // Discovery of a node's features adds more than a hundred.
    private const int MaxLabels = 1000;

    // Kubernetes supports up to 5,000 nodes: https://kubernetes.io/docs/setup/best-practices/cluster-large/
    private const int MaxNodes = 5000;

    private static readonly Dictionary<string, string?> NoLabels = [];

    /// <summary>Converts the list that <paramref name="master"/> returned, and sorts it by name.</summary>
    /// <exception cref="HostAnswerException">The list is invalid.</exception>
    public static IReadOnlyList<NodeState> Of(string master, ApiList<ApiNode> list) =>
        HostAnswer.Read(master, ClusterApiMessages.NodeList, () =>
            HostAnswer
                .List(ClusterApiMessages.ListItems, (list.Items ?? []).Select(Of), MaxNodes)
                .DistinctBy(n => n.Name)
                .OrderBy(n => n.Name, StringComparer.Ordinal)
                .ToList()
        );

    /// <summary>True if all texts are names and addresses of the cluster's members, or plain versions. They then need no check.</summary>
    public static bool AreKnown(ClusterSpec spec, IReadOnlyList<NodeState> nodes)
    {
        var known = Known(spec);
        return nodes.All(n =>
            n.WhyNotReady.Length == 0
            && IsKnown(n.Name, known)
            && IsKnown(n.Version, known)
            && IsKnown(n.Address, known)
            && n.Roles.Split(',').All(known.Contains)
        );
    }

    /// <summary>The nodes without secrets. Names and addresses of members stay, because decisions compare them.</summary>
    public static IReadOnlyList<NodeState> Clean(ClusterSpec spec, IReadOnlyList<NodeState> nodes, Redactor redactor)
    {
        var known = Known(spec);
        return
        [
            .. nodes
                .Select(n =>
                    n with
                    {
                        Name = Shown(n.Name),
                        WhyNotReady = redactor.Clean(n.WhyNotReady),
                        Version = Shown(n.Version),
                        Address = Shown(n.Address),
                        Roles = string.Join(',', n.Roles.Split(',').Select(Shown)),
                    }
                )
                .DistinctBy(n => n.Name),
        ];

        string Shown(string text) => IsKnown(text, known) ? text : redactor.Clean(text);
    }

    /// <summary>The labels and taints of the nodes in the list that <paramref name="master"/> returned, by the nodes' names.</summary>
    /// <exception cref="HostAnswerException">The list is invalid.</exception>
    public static IReadOnlyDictionary<string, IReadOnlyList<string>> Labels(string master, ApiList<ApiNode> list) =>
        HostAnswer.Read(master, ClusterApiMessages.NodeList, () =>
            HostAnswer
                .List(ClusterApiMessages.ListItems, list.Items ?? [], MaxNodes)
                .DistinctBy(n => n.Metadata?.Name)
                .ToDictionary(n => Text(ClusterApiMessages.NodeName, n.Metadata?.Name), Labels)
        );

    /// <summary>The labels and taints without secrets. Names of members stay, because pages find a node by its name.</summary>
    public static IReadOnlyDictionary<string, IReadOnlyList<string>> CleanLabels(
        ClusterSpec spec,
        IReadOnlyDictionary<string, IReadOnlyList<string>> labels,
        Redactor redactor
    )
    {
        var known = Known(spec);
        return labels
            .Select(n => (Name: IsKnown(n.Key, known) ? n.Key : redactor.Clean(n.Key), Labels: n.Value))
            .DistinctBy(n => n.Name)
            .ToDictionary(n => n.Name, n => (IReadOnlyList<string>)[.. n.Labels.Select(redactor.Clean)]);
    }

    private static HashSet<string> Known(ClusterSpec spec) =>
        [
            .. spec.Members.Concat(spec.NotCleaned).SelectMany(m => new[] { m.NodeName, m.Address }.Concat(NodeLabels.Roles(m.Labels))),
            "",
            NoRole,
            "control-plane",
            "master",
        ];

    private static bool IsKnown(string text, HashSet<string> known) =>
        known.Contains(text) || (KubernetesVersion.TryParse(text, out var version) && version.ToString() == text);

    private static NodeState Of(ApiNode node)
    {
        var labels = node.Metadata?.Labels ?? NoLabels;
        var ready = node.Status?.Conditions?.FirstOrDefault(c => c.Type == "Ready");

        // The label was "master" before 1.20, both until 1.23, and is only "control-plane" since 1.24.
        var role =
            labels.ContainsKey("node-role.kubernetes.io/control-plane") || labels.ContainsKey("node-role.kubernetes.io/master")
                ? NodeRole.ControlPlane
                : NodeRole.Worker;
        return new NodeState(
            Text(ClusterApiMessages.NodeName, node.Metadata?.Name),
            role,
            ready?.Status switch
            {
                "True" => true,
                "False" => false,
                _ => null,
            },
            Text(ClusterApiMessages.KubeletVersion, node.Status?.NodeInfo?.KubeletVersion),
            Text(ClusterApiMessages.NodeAddress, node.Status?.Addresses?.FirstOrDefault(a => a.Type == "InternalIP")?.Address),
            ready?.LastTransitionTime?.ToUniversalTime(),
            node.Spec?.Unschedulable != true
        )
        {
            RepelsPods = node.Spec?.Taints?.Any(t => t.Effect is "NoSchedule" or "NoExecute") == true,
            Roles = Roles(labels),
            UsesContainerd = node.Status?.NodeInfo?.ContainerRuntimeVersion?.StartsWith("containerd:", StringComparison.Ordinal) == true,
            WhyNotReady = ready?.Status == "True" ? "" : ApiText.Line(ready?.Message),
            Troubles = (node.Status?.Conditions ?? []).Where(c => c.Status == "True").Aggregate(NodeTroubles.None, (all, c) => all | Of(c)),
        };
    }

    private static NodeTroubles Of(ApiCondition condition) =>
        condition.Type switch
        {
            "MemoryPressure" => NodeTroubles.MemoryPressure,
            "DiskPressure" => NodeTroubles.DiskPressure,
            "PIDPressure" => NodeTroubles.PidPressure,
            "NetworkUnavailable" => NodeTroubles.NetworkUnavailable,
            _ => NodeTroubles.None,
        };

    // As kubectl's list of nodes shows them.
    private static string Roles(IReadOnlyDictionary<string, string?> labels)
    {
        var roles = labels
            .Select(l => NodeLabel.RoleOf(l.Key, l.Value ?? ""))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
        return HostAnswer.Text(ClusterApiMessages.NodeRoles, string.Join(',', roles.DefaultIfEmpty(NoRole)), MaxRolesLength);
    }

    private static IReadOnlyList<string> Labels(ApiNode node)
    {
        var labels = (node.Metadata?.Labels ?? NoLabels).Select(l => new NodeLabel(l.Key, l.Value ?? "", null, false));
        var taints = (node.Spec?.Taints ?? []).Select(t => new NodeLabel(t.Key ?? "", t.Value ?? "", t.Effect ?? "", false));
        return HostAnswer.List(
            ClusterApiMessages.NodeLabels,
            labels.Concat(taints).Select(l => HostAnswer.Text(ClusterApiMessages.NodeLabel, l.ToString(), MaxLabelLength)),
            MaxLabels
        );
    }

    private static string Text(Message field, string? value) => HostAnswer.Text(field, value ?? "", MaxNameLength);
}
