namespace ClusterPanel.Core.Steps;

/// <summary>How a master is upgraded.</summary>
/// <param name="IsFirst">True for the first master of the upgrade, where kubeadm also upgrades the cluster's own objects.</param>
/// <param name="NextLeader">Address of the master that gets etcd's leadership if this one has it.</param>
public sealed record ControlPlaneUpgrade(bool IsFirst, string NextLeader);
