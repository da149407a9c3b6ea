namespace ClusterPanel.Core.Monitoring;

/// <summary>A pod, as the cluster's API reports it.</summary>
/// <param name="Node">Name of its node, or empty if it has none yet.</param>
/// <param name="CreatedAt">When it was created.</param>
/// <param name="Status">Its state in one word, such as <c>Running</c> or <c>CrashLoopBackOff</c>.</param>
/// <param name="Message">Why it does not run, or empty.</param>
/// <param name="Restarts">Restarts of all its containers.</param>
/// <param name="Failing">True if it is neither ready nor complete, or if a container crashed in the last ten minutes.</param>
/// <param name="Container">The container that fails, or else the first one. Null before kubelet has reported any.</param>
public sealed record PodState(
    string Namespace,
    string Name,
    string Node,
    DateTimeOffset? CreatedAt,
    string Status,
    string Message,
    int Restarts,
    bool Failing,
    ContainerState? Container
);
