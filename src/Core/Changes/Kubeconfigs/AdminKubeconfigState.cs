namespace ClusterPanel.Core.Changes;

/// <summary>Who can have the administrator's kubeconfig of a cluster.</summary>
/// <param name="WhyIrrevocable">Why it cannot be revoked, or null if it can.</param>
/// <param name="RevokedAt">When it was last revoked, or null.</param>
/// <param name="Downloads">The accounts that have downloaded it since then, the latest first.</param>
public sealed record AdminKubeconfigState(
    Message? WhyIrrevocable,
    DateTimeOffset? RevokedAt,
    IReadOnlyList<AdminKubeconfigDownload> Downloads
);

/// <summary>An account's last download of the administrator's kubeconfig.</summary>
public sealed record AdminKubeconfigDownload(string User, DateTimeOffset At);
