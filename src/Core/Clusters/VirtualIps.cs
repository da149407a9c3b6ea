namespace ClusterPanel.Core.Clusters;

/// <summary>Chooses a virtual IP. The default Service CIDR of kubeadm and Sealos, 10.96.0.0/12, contains the usual one.</summary>
public static class VirtualIps
{
    // The two differ because firewalls and scripts can rely on the address that version 1.0 chose.
    public const string SecondInTakeOver = "10.112.97.2";
    public const string SecondInInit = "10.255.97.2";

    public static string Usual { get; } = new ClusterSettings().VirtualIp;

    /// <summary>Null if none is free.</summary>
    public static string? FirstFree(string second, Func<string, bool> isFree) =>
        new[] { Usual, second, "172.31.97.2", "192.168.97.2" }.FirstOrDefault(isFree);
}
