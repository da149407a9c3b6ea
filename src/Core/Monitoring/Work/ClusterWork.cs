using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Whether the control plane does its work. A ready API server does not say so.</summary>
/// <param name="ReadAt">When the reading began.</param>
/// <param name="Leases">The Leases of <see cref="Leaders"/>, as far as they exist.</param>
/// <param name="UnavailableApis">Registered APIs that do not answer, with the reason.</param>
/// <param name="WhyNotAdmitted">The error with which the dry run of a pod has failed, or null. A refusal is no error.</param>
public sealed record ClusterWork(
    DateTimeOffset ReadAt,
    IReadOnlyDictionary<string, LeaderLease> Leases,
    IReadOnlyList<(string Name, string Why)> UnavailableApis,
    string? WhyNotAdmitted
)
{
    internal const string Scheduler = "kube-scheduler";

    // The time in which another master takes over an expired Lease.
    private static readonly TimeSpan Election = TimeSpan.FromSeconds(25);

    /// <summary>The components of which one must lead.</summary>
    public static IReadOnlyList<string> Leaders { get; } = ["kube-controller-manager", Scheduler];

    /// <summary>Where the cluster's DNS runs, or null if that is unknown.</summary>
    public DnsPlacement? Dns { get; init; }

    /// <summary>For each member on which an ordinary pod gets no sandbox, one such pod. Null if that is unknown.</summary>
    public IReadOnlyList<PodFailure>? FailedSandboxes { get; init; }

    /// <summary>True if it quotes the cluster.</summary>
    public bool HasTexts => WhyNotAdmitted is not null || UnavailableApis.Count > 0 || FailedSandboxes?.Count > 0;

    /// <summary>The components whose Lease nobody renews. Comparing readings needs no two clocks to agree.</summary>
    public IEnumerable<string> WithoutLeader =>
        Leaders.Where(name => Leases.TryGetValue(name, out var lease) && ReadAt - lease.SeenSince > lease.Duration + Election);

    /// <summary>This reading, with what an earlier one adds: since when it has seen the same renewals, and the unknown parts.</summary>
    public ClusterWork After(ClusterWork? earlier) =>
        this with
        {
            Dns = Dns ?? earlier?.Dns,
            FailedSandboxes = FailedSandboxes ?? earlier?.FailedSandboxes,
            Leases = Leases.ToDictionary(
                l => l.Key,
                l => earlier?.Leases.GetValueOrDefault(l.Key) is { } last && last.RenewedAt == l.Value.RenewedAt ? last : l.Value
            ),
        };

    /// <summary>This reading without secrets.</summary>
    public ClusterWork Clean(Redactor redactor) =>
        this with
        {
            UnavailableApis = [.. UnavailableApis.Select(a => (redactor.Clean(a.Name), redactor.Clean(a.Why)))],
            FailedSandboxes = FailedSandboxes?.Select(f => f.Clean(redactor)).ToList(),
            WhyNotAdmitted = WhyNotAdmitted is { } why ? redactor.Clean(why) : null,
        };
}
