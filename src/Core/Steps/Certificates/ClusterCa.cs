using System.Security.Cryptography;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Compares the CA of a master with the one that the panel has stored, before the panel stores it, signs with it or sends it to another
/// host. If the panel has none yet, it trusts the first master.
/// </summary>
internal static class ClusterCa
{
    /// <summary>Reads the administrator's credentials from a kubeconfig of the target.</summary>
    /// <exception cref="CommandFailedException">The kubeconfig is incomplete, or has another CA.</exception>
    public static async Task<AdminKubeconfig> TakeAsync(StepContext context, string kubeconfig)
    {
        AdminKubeconfig administrator;
        try
        {
            administrator = AdminKubeconfig.Read(kubeconfig);
        }
        catch (FormatException e)
        {
            throw Refused(context.Target, CertificateStepMessages.AdminKubeconfigIsInvalid(e.Reason));
        }

        return await context.Kubeconfig.OpenAsync() is { } stored && !stored.HasCaOf(administrator)
            ? throw Refused(context.Target, CertificateStepMessages.AdminKubeconfigHasOtherAuthority)
            : administrator;
    }

    /// <summary>The cluster's CA certificate, read from a master with <see cref="JoinCommands.ReadCa"/>.</summary>
    /// <exception cref="CommandFailedException">The master has another CA.</exception>
    public static async Task<string> ReadAsync(StepContext context, ClusterMember master) =>
        await CheckAsync(context, master, (await context.FetchAsync(JoinCommands.ReadCa, master)).Output);

    /// <summary>Checks the CAs and service account keys of a master before they sign certificates of another host.</summary>
    /// <param name="context">The step's context.</param>
    /// <param name="master">The master that has sent them.</param>
    /// <param name="pki">An archive of files from its <c>/etc/kubernetes/pki</c>.</param>
    /// <exception cref="CommandFailedException">
    /// A CA and its key do not belong together, or the master has another CA than the cluster.
    /// </exception>
    public static async Task CheckAsync(StepContext context, ClusterMember master, ReadOnlyMemory<byte> pki)
    {
        Message problem = "";
        try
        {
            var files = HostAnswer.Read(master.HostName, "/etc/kubernetes/pki", () => FileArchive.Read(pki));
            foreach (var authority in files.Names.Where(n => n.EndsWith("ca.key", StringComparison.Ordinal)).Select(n => n[..^4]))
            {
                problem = CertificateStepMessages.AuthorityIsUnusable(authority);
                using var opened = CertificateAuthority.Open(files.Pair(authority));
            }

            problem = CertificateStepMessages.ServiceAccountKeysAreUnusable;
            if (files.Find("sa.key") is { } key && !CertificateAuthority.IsKeyPair(key, files["sa.pub"]))
            {
                throw Refused(master, problem);
            }

            problem = CertificateStepMessages.AuthorityIsUnusable(MasterCertificates.ClusterAuthority);
            await CheckAsync(context, master, files[MasterCertificates.ClusterAuthority + ".crt"]);
        }
        catch (Exception e) when (e is CryptographicException or KeyNotFoundException or InvalidDataException)
        {
            throw Refused(master, problem);
        }
    }

    // If the file contains several certificates, the key belongs to the first one.
    private static async Task<string> CheckAsync(StepContext context, ClusterMember master, string certificate)
    {
        try
        {
            var certificates = CertificateBundle.Read(certificate);
            return await context.Kubeconfig.OpenAsync() is { } stored && !stored.Trusts(certificates[0])
                ? throw Refused(master, CertificateStepMessages.MasterHasOtherAuthority)
                : CertificateBundle.Text(certificates);
        }
        catch (FormatException e)
        {
            throw Refused(master, CertificateStepMessages.AuthorityIsInvalid(e.Reason));
        }
    }

    private static CommandFailedException Refused(ClusterMember master, Message why) =>
        new(master.HostName, CertificateStepMessages.MasterFilesAreUnusable, 1, why, FailureKind.Configuration);
}
