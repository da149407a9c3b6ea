using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The configuration of <c>kubeadm init</c>. It contains the cluster's settings but no secret.</summary>
public static class InitConfiguration
{
    /// <summary>
    /// The configuration for the first master. kubeadm always creates a bootstrap token. The panel creates its own for every join, so
    /// kubeadm's token gets a short validity.
    /// </summary>
    /// <param name="master">The first master.</param>
    /// <param name="package">The package, which determines the repository of the images.</param>
    public static string Text(ClusterSpec spec, ClusterMember master, PackageManifest package) =>
        Text(spec, master, PackageImages.Repository(package));

    internal static string Text(ClusterSpec spec, ClusterMember master, string repository) =>
        OwnConfiguration.AddTo(Generate(spec, master, repository), spec, master.Role);

    /// <summary>The document for kube-proxy, without the cluster's own settings.</summary>
    internal static string KubeProxy(ClusterSpec spec) =>
        $"""
            apiVersion: kubeproxy.config.k8s.io/v1alpha1
            kind: KubeProxyConfiguration
            mode: "{spec.KubeProxyMode.Setting()}"
            ipvs:
              excludeCIDRs:
                - "{spec.VirtualIp}/32"

            """;

    private static string Generate(ClusterSpec spec, ClusterMember master, string repository)
    {
        var api = KubeadmApi.For(spec.Version);
        return $"""
            apiVersion: {api}
            kind: InitConfiguration
            bootstrapTokens:
              - ttl: "10m0s"
            localAPIEndpoint:
              advertiseAddress: "{master.Address}"
              bindPort: {spec.ApiServerPort}
            {KubeadmApi.NodeRegistration(spec, master, joins: false)}{KubeadmPatches.Field(spec)}
            ---
            apiVersion: {api}
            kind: ClusterConfiguration
            kubernetesVersion: "{spec.Version}"
            clusterName: "kubernetes"
            controlPlaneEndpoint: "{spec.ControlPlaneEndpoint}"
            imageRepository: "{repository}"
            networking:
              dnsDomain: "{spec.DnsDomain}"
              podSubnet: "{(spec.TakenOver is { KubeadmLacksPodSubnet: true } ? "" : spec.PodSubnet)}"
              serviceSubnet: "{spec.ServiceSubnet}"
            apiServer:
              certSANs:
            {string.Join('\n', MasterCertificates.Sans(spec).Select(s => $"    - \"{s}\""))}
            controllerManager:
            {KubeadmApi.ExtraArgs(
                spec.Version,
                "extraArgs", (spec.Version.IsAtLeast(1, 19) ? "cluster-signing-duration" : "experimental-cluster-signing-duration",
                Validity.Hours(spec.CertificateYears)))}
            {(spec.EtcdQuotaGiB is { } quota ? Etcd(spec.Version, quota) : "")}{(
                KubeadmApi.KnowsValidity(spec.Version) ? Periods(spec) : ""
            )}---
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            cgroupDriver: "{(spec.CgroupDriver == CgroupDriver.Systemd ? "systemd" : "cgroupfs")}"
            {(KubeadmApi.AllowsCgroupV1(spec) ? "failCgroupV1: false\n" : "")}---
            {KubeProxy(spec)}
            """;
    }

    private static string Etcd(KubernetesVersion version, int quota)
    {
        var arguments = KubeadmApi.ExtraArgs(version, "extraArgs", ("quota-backend-bytes", EtcdQuota.Argument(quota)));
        return $"etcd:\n  local:\n  {arguments.Replace("\n", "\n  ", StringComparison.Ordinal)}\n";
    }

    private static string Periods(ClusterSpec spec) =>
        $"certificateValidityPeriod: \"{Validity.Hours(spec.CertificateYears)}\"\n"
        + $"caCertificateValidityPeriod: \"{Validity.Hours(Validity.CaYears(spec.CertificateYears))}\"\n";
}
