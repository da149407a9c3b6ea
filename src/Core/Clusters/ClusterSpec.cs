using System.Text.Json.Serialization;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Clusters;

/// <summary>
/// A cluster as planned: its settings, and what the panel records about its package and members. Every plan is computed from it.
/// </summary>
public sealed record ClusterSpec : ClusterSettings
{
    /// <summary>The value of <see cref="CniManifest"/> if the user installs the pod network.</summary>
    public const string OwnNetwork = "none";

    /// <summary>The <see cref="ApiServerPort"/> of new clusters.</summary>
    public const int DefaultApiServerPort = 6443;

    /// <summary>A spec with the default settings.</summary>
    public ClusterSpec() { }

    /// <summary>A spec with a copy of all settings.</summary>
    public ClusterSpec(ClusterSettings settings)
        : base(settings) { }

    /// <summary>Name of the cluster. A DNS label (RFC 1123).</summary>
    public required string Name { get; init; }

    /// <summary>ID of the package to install.</summary>
    public required Guid PackageId { get; init; }

    /// <summary>The Kubernetes version of the package.</summary>
    public required KubernetesVersion Version { get; init; }

    /// <summary>True if the package contains a simulator of Kubernetes. Every page of such a cluster says so.</summary>
    [JsonIgnore]
    public bool IsSimulator
    {
        get => StandIn;
        init => StandIn = value;
    }

    // The stored name. An attribute could not give it a capital in the cluster's row and none in plans.
    [JsonInclude]
    private bool StandIn { get; init; }

    /// <summary>Masters in the order in which they join, then workers.</summary>
    public required IReadOnlyList<ClusterMember> Members { get; init; }

    /// <summary>
    /// Hosts that left the cluster but still have its files, because they were unreachable when the panel cleaned the others.
    /// </summary>
    public IReadOnlyList<ClusterMember> NotCleaned { get; init; } = [];

    /// <summary>True if no master has left the cluster. False if the panel does not know, as in clusters of its earlier versions.</summary>
    public bool HasKeptMasters { get; init; }

    /// <summary>True for a member and for a host that left without being cleaned. Such a host cannot join another cluster.</summary>
    public bool Holds(Guid hostId) => Members.Any(m => m.HostId == hostId) || IsNotCleaned(hostId);

    /// <summary>True for a host that left without being cleaned.</summary>
    public bool IsNotCleaned(Guid hostId) => NotCleaned.Any(m => m.HostId == hostId);

    /// <summary>True for a member that reaches the masters through the panel's load balancer.</summary>
    public bool HasLoadBalancer(ClusterMember member) => member.Role == NodeRole.Worker && Adopted is null;

    /// <summary>TCP port of the API server on masters and on the virtual IP.</summary>
    public int ApiServerPort { get; init; } = DefaultApiServerPort;

    /// <summary>The container runtime of all nodes.</summary>
    public RuntimeKind Runtime { get; init; }

    /// <summary>The cgroup driver of all nodes, except those whose own Docker uses another.</summary>
    public CgroupDriver CgroupDriver { get; init; } = CgroupDriver.Systemd;

    /// <summary>Path of the CNI manifest in the package, for example <c>conf/net/cni.yaml</c>, or <see cref="OwnNetwork"/>.</summary>
    public required string CniManifest { get; init; }

    /// <summary>True if the user installs the pod network. Until then the nodes are NotReady.</summary>
    public bool HasOwnNetwork => CniManifest == OwnNetwork;

    /// <summary>The add-ons that users have chosen, each as it was last applied. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<AddOn>? AddOns { get; init; }

    /// <summary>The owner's images that every node has, the oldest upload first. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<OwnImage>? Images { get; init; }

    /// <summary>
    /// The key for <see cref="ClusterSettings.EncryptsSecrets"/>, or null. It stays when that is switched off, because snapshots need it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ClusterSecret? EncryptionKey { get; init; }

    /// <summary>IDs of the kept edits by hand that need no other setting, because no change touches them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? KeptEdits { get; init; }

    /// <summary>Host IDs of the workers that a change of settings has skipped. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Guid>? MissedSettings { get; init; }

    /// <summary>True for a worker that a change of settings has skipped. Its earlier settings are no edits by hand.</summary>
    public bool HasMissedSettings(ClusterMember member) => MissedSettings?.Contains(member.HostId) == true;

    /// <summary>This spec with exactly these <see cref="MissedSettings"/>.</summary>
    public ClusterSpec Missing(IEnumerable<ClusterMember> workers) =>
        this with
        {
            MissedSettings = workers.Select(m => m.HostId).Distinct().ToList() is [_, ..] ids ? ids : null,
        };

    /// <summary>Null for a cluster that the panel has created or taken over.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AdoptedCluster? Adopted { get; init; }

    /// <summary>Null unless the panel has adopted the cluster, and then taken it over.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TakenOverCluster? TakenOver { get; init; }

    /// <summary>The tool that has made the cluster, or null if the panel has.</summary>
    [JsonIgnore]
    public string? OtherMaker => Adopted?.Maker ?? TakenOver?.Maker;

    /// <summary>All secrets of the settings.</summary>
    public IEnumerable<ClusterSecret> Secrets() =>
        (Files ?? [])
            .Select(f => f.Content)
            .Concat((Registries ?? []).Select(r => r.Password))
            .Append(ImageProxy?.Password)
            .Append(EncryptionKey)
            .OfType<ClusterSecret>();

    /// <summary>The secrets that still have their content, because they may not have been stored yet.</summary>
    public IEnumerable<ClusterSecret> NewSecrets() => Secrets().Where(s => s.Content is not null);

    /// <summary>The masters, in the order in which they join.</summary>
    public IEnumerable<ClusterMember> ControlPlane => Members.Where(m => m.Role == NodeRole.ControlPlane);

    /// <summary>The workers.</summary>
    public IEnumerable<ClusterMember> Workers => Members.Where(m => m.Role == NodeRole.Worker);

    /// <summary>
    /// Another member with the same node name, or null. While a master is replaced by a host with the same hostname, both are members, but
    /// only one of them has the Node.
    /// </summary>
    public ClusterMember? TwinOf(ClusterMember member) =>
        Members.FirstOrDefault(m => m.NodeName == member.NodeName && m.HostId != member.HostId);

    /// <summary>
    /// The architecture of the members, or null if the panel knows it of none. All have the same one, because they have one package.
    /// </summary>
    /// <param name="inventory">All hosts.</param>
    public string? ArchitectureIn(IEnumerable<Host> inventory) =>
        inventory.Where(h => Members.Any(m => m.HostId == h.Id)).Select(h => h.Facts?.Architecture).FirstOrDefault(a => a is not null);

    /// <summary>
    /// This spec while the change that leads to it runs. Leaving members stay until it succeeds, because users may clean hosts of the list
    /// <see cref="NotCleaned"/> at any time.
    /// </summary>
    /// <param name="before">The spec before the change.</param>
    public ClusterSpec WithLeavingOf(ClusterSpec before) =>
        this with
        {
            Members = [.. Members, .. before.Members.Where(m => Members.All(n => n.HostId != m.HostId))],
            NotCleaned = before.NotCleaned,
        };

    /// <summary>This spec after a change that has skipped hosts. Those that leave the cluster have not been cleaned.</summary>
    /// <param name="skipped">The skipped hosts.</param>
    /// <param name="remaining">Those of them that leave, but still have a Node. They stay members.</param>
    public ClusterSpec WithSkipped(IReadOnlyList<ClusterMember> skipped, IReadOnlyList<ClusterMember> remaining) =>
        this with
        {
            Members = [.. Members, .. remaining],
            NotCleaned =
            [
                .. NotCleaned
                    .Concat(skipped.Where(s => Members.All(m => m.HostId != s.HostId)))
                    .DistinctBy(m => m.HostId)
                    .ExceptBy(remaining.Select(m => m.HostId), m => m.HostId),
            ],
        };

    /// <summary>kubeadm's <c>controlPlaneEndpoint</c>.</summary>
    public string ControlPlaneEndpoint => Adopted?.Endpoint ?? $"{ApiServerName}:{ApiServerPort}";
}
