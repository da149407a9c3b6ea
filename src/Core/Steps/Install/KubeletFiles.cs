using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>The certificates, keys and the kubeconfig that the panel creates for a node's kubelet.</summary>
internal static class KubeletFiles
{
    /// <summary>The file with kubelet's client certificate and its key.</summary>
    public const string ClientFile = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    private static readonly ReadCommand ReadAuthority = new("authority");

    /// <summary>Which files kubelet gets. Each value includes the previous ones.</summary>
    public enum Extent
    {
        Serving,
        Client,
        Kubeconfig,
    }

    /// <summary>Reads the cluster's CA, for <see cref="SignAsync"/>.</summary>
    public static PlannedCommand PlanAuthority =>
        ReadAuthority.Plan(CertificateStepMessages.ReadAuthorityForKubelet, "tar -C /etc/kubernetes/pki -cf - ca.crt ca.key").OnAnyMaster();

    /// <summary>
    /// The files for a node that joins. With a kubeconfig, kubelet need not wait for the controller manager. kubeadm accepts one only if
    /// its configuration in the plan says so.
    /// </summary>
    public static Extent ForJoin(StepContext context) =>
        context.Commands.Any(c => c.Script.Contains(KubeadmApi.KubeletKubeconfigExists, StringComparison.Ordinal))
            ? Extent.Kubeconfig
            : Extent.Serving;

    /// <summary>New files for the target's kubelet, as an archive.</summary>
    /// <param name="context">The step's context, with the command <see cref="PlanAuthority"/>.</param>
    /// <param name="master">The master whose CA signs them.</param>
    /// <param name="extent">Which files.</param>
    public static async Task<byte[]> SignAsync(StepContext context, ClusterMember master, Extent extent)
    {
        var authority = await context.FetchAsync(ReadAuthority, master);
        await ClusterCa.CheckAsync(context, master, authority.RawOutput);
        return HostAnswer.Read(master.HostName, CertificateStepMessages.Authority, () =>
        {
            using var ca = CertificateAuthority.Open(FileArchive.Read(authority.RawOutput).Pair("ca"));
            var files = new FileArchive();
            Add(files, ca, context.Spec, context.Target, extent, context.Time.GetUtcNow(), context.Keys);
            return files.ToTar();
        });
    }

    /// <summary>Adds new files for a node's kubelet to an archive.</summary>
    public static void Add(
        FileArchive files,
        CertificateAuthority ca,
        ClusterSpec spec,
        ClusterMember node,
        Extent extent,
        DateTimeOffset now,
        RsaKeys keys
    )
    {
        files.Add("kubelet", ca.Issue(MasterCertificates.Kubelet(node), now, spec.CertificateYears, keys));
        if (extent >= Extent.Client)
        {
            files.Add("kubelet-client", ca.Issue(MasterCertificates.KubeletClient(node), now, spec.CertificateYears, keys));
        }

        if (extent >= Extent.Kubeconfig)
        {
            var profile = MasterCertificates.KubeletKubeconfig(spec, node);
            files[profile.File] = KubeconfigText.Of(profile, ca.Certificate, ClientFile);
        }
    }
}
