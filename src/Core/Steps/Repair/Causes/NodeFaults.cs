namespace ClusterPanel.Core.Steps;

/// <summary>The kinds of configuration drift for which a repair needs more than its usual stages.</summary>
[Flags]
public enum NodeFaults
{
    /// <summary>The node has no such fault.</summary>
    None = 0,

    /// <summary>The host no longer has the node's address. Only a rebuild helps.</summary>
    Address = 1,

    /// <summary>The hostname has changed, and kubelet would follow it.</summary>
    Hostname = 2,

    /// <summary>Swap is on, with which kubelet does not start.</summary>
    Swap = 4,

    /// <summary>The settings of containerd do not fit kubelet.</summary>
    Containerd = 8,

    /// <summary>iptables drops the packets of pods.</summary>
    Forwarding = 16,

    /// <summary>A kernel setting differs.</summary>
    Kernel = 32,

    /// <summary>A firewall is on, and lacks the cluster's rules.</summary>
    Firewall = 64,

    /// <summary>The disk of the data directory is not mounted. Only the host's owner can help.</summary>
    DataDisk = 128,
}
