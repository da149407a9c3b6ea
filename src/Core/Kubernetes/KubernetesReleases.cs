namespace ClusterPanel.Core.Kubernetes;

/// <summary>
/// The table of Kubernetes' minor versions: each row states what changes with it. To support a new version, add a row here and what it
/// removes to <see cref="RemovedNames"/>.
/// </summary>
/// <remarks>
/// Sources: the changelogs of Kubernetes, <c>cmd/kubeadm/app/constants</c> and <c>cmd/kubeadm/app/preflight</c>, and
/// https://kubernetes.io/releases/patch-releases/.
/// </remarks>
public static class KubernetesReleases
{
    private static readonly KubernetesRelease[] Table = [.. Rows()];

    /// <summary>All known minor versions, oldest first.</summary>
    public static IReadOnlyList<KubernetesRelease> All => Table;

    /// <summary>The known minor versions that still get patches, newest first. At least one, however old this panel is.</summary>
    public static IReadOnlyList<KubernetesRelease> Supported(TimeProvider time)
    {
        var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        return [.. Enumerable.Reverse(Table).Where((r, index) => index == 0 || r.SupportEnds >= today)];
    }

    /// <summary>The rules for a version. A version that is newer than the table gets the newest rules.</summary>
    public static KubernetesRelease Of(KubernetesVersion version) =>
        IsKnown(version)
            ? Array.FindLast(Table, r => version.IsAtLeast(1, r.Minor)) ?? Table[0]
            // Kubernetes removes cgroup v1 in a version after 1.38 (KEP-5573). An update of the panel will know which one.
            : Table[^1] with
            {
                SupportEnds = null,
                Cgroups = CgroupSupport.OnlyV2,
                // From 1.40 on, IPVS is off (KEP-5495).
                KubeProxyModes = [.. Table[^1].KubeProxyModes.Where(m => m != KubeProxyMode.Ipvs || !version.IsAtLeast(1, 40))],
            };

    /// <summary>A sentence for users about a version that is newer than the table, or whose etcd can lose data. Null for others.</summary>
    public static Message? Notice(KubernetesVersion version) =>
        version switch
        {
            _ when !IsKnown(version) => KubernetesMessages.VersionNewerThanPanel(version, Table[^1].Minor),
            // etcd 3.5.0 to 3.5.2, as CHANGELOG/README.md of etcd says. The recommended patches are the first with 3.5.6.
            { Minor: 22, Patch: < 17 } => KubernetesMessages.EtcdCanCorruptData(version, new(1, 22, 17)),
            { Minor: 23, Patch: < 14 } => KubernetesMessages.EtcdCanCorruptData(version, new(1, 23, 15)),
            _ => null,
        };

    /// <summary>False for a version that is newer than the table.</summary>
    internal static bool IsKnown(KubernetesVersion version) => !version.IsAtLeast(1, Table[^1].Minor + 1);

    private static IEnumerable<KubernetesRelease> Rows()
    {
        var r = new KubernetesRelease
        {
            Minor = 14,
            SupportEnds = new(2019, 12, 11),
            KubeadmApi = "v1beta1",
            HostCommands = ["ip", "iptables", "mount", "nsenter"],
            Cgroups = CgroupSupport.OnlyV1,
            HasDockershim = true,
            OldestContainerd = new(1, 3),
            FirstUnusableContainerd = new(2, 0),
            KubeProxyModes = [KubeProxyMode.Iptables, KubeProxyMode.Ipvs],
            Images = [new(0, "3.1", "3.3.10", "1.3.1")],
            HasClusterStatus = true,
            RestartsEtcdOnAlarm = true,
        };
        yield return r;
        yield return r = r with { Minor = 15, SupportEnds = new(2020, 5, 6), KubeadmApi = "v1beta2" };
        yield return r = r with { Minor = 16, SupportEnds = new(2020, 9, 2), Images = [new(0, "3.1", "3.3.15-0", "1.6.2")] };
        yield return r = r with { Minor = 17, SupportEnds = new(2021, 1, 13), Images = [new(0, "3.1", "3.4.3-0", "1.6.5")] };
        yield return r = r with
        {
            Minor = 18,
            SupportEnds = new(2021, 6, 18),
            HostCommands = [.. r.HostCommands, "conntrack"],
            Images = [new(0, "3.2", "3.4.3-0", "1.6.7")],
        };
        yield return r = r with
        {
            Minor = 19,
            SupportEnds = new(2021, 10, 28),
            Cgroups = CgroupSupport.Both,
            Images = [new(0, "3.2", "3.4.9-1", "1.7.0"), new(1, "3.2", "3.4.13-0", "1.7.0")],
        };
        yield return r = r with { Minor = 20, SupportEnds = new(2022, 2, 28), Images = [new(0, "3.2", "3.4.13-0", "1.7.0")] };
        yield return r = r with { Minor = 21, SupportEnds = new(2022, 6, 28), Images = [new(0, "3.4.1", "3.4.13-0", "v1.8.0")] };
        yield return r = r with
        {
            Minor = 22,
            SupportEnds = new(2022, 10, 28),
            KubeadmApi = "v1beta3",
            HasClusterStatus = false,
            Images = [new(0, "3.5", "3.5.0-0", "v1.8.4"), new(17, "3.5", "3.5.6-0", "v1.8.4")],
        };
        yield return r = r with
        {
            Minor = 23,
            SupportEnds = new(2023, 2, 28),
            Images = [new(0, "3.6", "3.5.1-0", "v1.8.6"), new(14, "3.6", "3.5.5-0", "v1.8.6"), new(15, "3.6", "3.5.6-0", "v1.8.6")],
        };
        yield return r = r with
        {
            Minor = 24,
            SupportEnds = new(2023, 7, 28),
            HasDockershim = false,
            Images = [new(0, "3.7", "3.5.3-0", "v1.8.6")],
        };
        yield return r = r with
        {
            Minor = 25,
            SupportEnds = new(2023, 10, 27),
            RestartsEtcdOnAlarm = false,
            Images = [new(0, "3.8", "3.5.4-0", "v1.9.3")],
        };
        yield return r = r with
        {
            Minor = 26,
            SupportEnds = new(2024, 2, 28),
            // kubelet 1.26 speaks only version 1 of the CRI, and so does containerd 2. kubelet knows that version since 1.23, but kubeadm
            // calls crictl, which often does not in packages before 1.26 (https://github.com/kubernetes-sigs/cri-tools/issues/1036).
            OldestContainerd = new(1, 6),
            FirstUnusableContainerd = null,
            Images = [new(0, "3.9", "3.5.6-0", "v1.9.3")],
        };
        yield return r = r with { Minor = 27, SupportEnds = new(2024, 6, 28), Images = [new(0, "3.9", "3.5.7-0", "v1.10.1")] };
        yield return r = r with { Minor = 28, SupportEnds = new(2024, 10, 28), Images = [new(0, "3.9", "3.5.9-0", "v1.10.1")] };
        yield return r = r with
        {
            Minor = 29,
            SupportEnds = new(2025, 2, 28),
            HasSuperAdmin = true,
            Images = [new(0, "3.9", "3.5.10-0", "v1.11.1")],
        };
        yield return r = r with { Minor = 30, SupportEnds = new(2025, 6, 28), Images = [new(0, "3.9", "3.5.12-0", "v1.11.1")] };
        yield return r = r with
        {
            Minor = 31,
            SupportEnds = new(2025, 10, 28),
            KubeadmApi = "v1beta4",
            Images = [new(0, "3.10", "3.5.15-0", "v1.11.1")],
        };
        yield return r = r with
        {
            Minor = 32,
            SupportEnds = new(2026, 2, 28),
            HostCommands = [.. r.HostCommands.Where(c => c != "conntrack")],
            // https://github.com/kubernetes/system-validators/pull/37. From 1.34 on, kubeadm only warns.
            OldestKernel = new(4, 19),
            Images = [new(0, "3.10", "3.5.16-0", "v1.11.3")],
        };
        yield return r = r with
        {
            Minor = 33,
            SupportEnds = new(2026, 6, 28),
            HostCommands = ["cp", "losetup", "mount"],
            KubeProxyModes = [.. r.KubeProxyModes, KubeProxyMode.Nftables],
            Images = [new(0, "3.10", "3.5.21-0", "v1.12.0")],
        };
        yield return r = r with
        {
            Minor = 34,
            SupportEnds = new(2026, 10, 27),
            OldestKernel = null,
            Images = [new(0, "3.10.1", "3.6.4-0", "v1.12.1")],
        };
        yield return r = r with
        {
            Minor = 35,
            SupportEnds = new(2027, 2, 28),
            Cgroups = CgroupSupport.V1IfAllowed,
            DeprecatesIpvs = true,
            Images = [new(0, "3.10.1", "3.6.6-0", "v1.13.1")],
        };
        yield return r = r with { Minor = 36, SupportEnds = new(2027, 6, 28), Images = [new(0, "3.10.2", "3.6.8-0", "v1.14.2")] };
        yield return r = r with { Minor = 37, SupportEnds = new(2027, 10, 28), Images = [new(0, "3.10.2", "3.7.0-0", "v1.14.6")] };
        yield return r with
        {
            Minor = 38,
            SupportEnds = new(2028, 2, 28),
            OldestContainerd = new(2, 0),
            Images = [new(0, "3.10.2", "3.7.3-0", "v1.15.0")],
        };
    }
}
