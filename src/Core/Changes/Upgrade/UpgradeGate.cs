using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Changes;

/// <summary>A condition that the cluster must meet before an upgrade, with its current state.</summary>
/// <param name="Key">Name of the gate for API clients, such as <c>etcd-members</c>. It never changes.</param>
/// <param name="Title">Title of the gate, for users.</param>
/// <param name="Verdict">Whether the upgrade can start. A warning does not prevent it.</param>
/// <param name="Measured">The measured value.</param>
/// <param name="Limit">The limit for the measured value, or null if there is none.</param>
/// <param name="Why">Why the gate matters, as a sentence.</param>
/// <param name="Fix">What to do about a warning or failure. Null if the gate is open.</param>
/// <param name="Items">What is affected, by name: hosts, objects, flags. Empty if the gate is open.</param>
public sealed record UpgradeGate(
    string Key,
    Message Title,
    Verdict Verdict,
    Message Measured,
    Message? Limit,
    Message Why,
    Message? Fix,
    IReadOnlyList<string> Items
)
{
    /// <summary>False if the gate is only checked later, or does not apply. <see cref="Measured"/> says which.</summary>
    public bool IsChecked { get; init; } = true;
}
