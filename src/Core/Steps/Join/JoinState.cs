namespace ClusterPanel.Core.Steps;

/// <summary>How far kubeadm has come with the join of a host.</summary>
internal enum JoinState
{
    Unknown,
    Absent,
    Partial,
    Joined,

    /// <summary>A master has completed <see cref="JoinPart.UntilVote"/>.</summary>
    Voting,
}
