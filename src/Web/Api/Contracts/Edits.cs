namespace ClusterPanel.Web.Api.Contracts;

/// <summary>What differs from what kubeadm writes from the cluster's settings.</summary>
/// <param name="All">The edits by hand.</param>
/// <param name="Unread">What could not be compared, and why.</param>
/// <param name="ReadAt">When the comparison began.</param>
internal sealed record EditsAnswer(IReadOnlyList<EditAnswer> All, IReadOnlyList<string> Unread, DateTimeOffset ReadAt);

/// <summary>An edit by hand. Secrets in its values are masked.</summary>
/// <param name="Id">Its name in revert and accept. Another value has another name.</param>
/// <param name="Target">A target of patches, one of kubeadm's ConfigMaps, manifests or file.</param>
/// <param name="Field">The flag, field or file. Empty if the whole object is deleted.</param>
/// <param name="Expected">The value from the settings, or null if they have none.</param>
/// <param name="Actual">The present value, or null if it is removed.</param>
/// <param name="Nodes">Names of the nodes that have it. Empty for an object in the cluster.</param>
/// <param name="WhyNotKept">Why it cannot become a setting, or null if it can.</param>
/// <param name="CanRevert">False for encryption keys that stored data may need, units of systemd, and a deleted manifest of etcd.</param>
/// <param name="Text">All of it in one line.</param>
internal sealed record EditAnswer(
    string Id,
    string Target,
    string Field,
    string? Expected,
    string? Actual,
    IReadOnlyList<string> Nodes,
    string? WhyNotKept,
    bool CanRevert,
    string Text
);
