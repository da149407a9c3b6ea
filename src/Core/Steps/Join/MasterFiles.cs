using System.Security.Cryptography;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The certificates, keys and kubeconfigs that the panel creates for masters, because kubeadm's would only be valid for a year. kubeadm
/// keeps existing files. Since 1.31 its configuration contains the validity, and kubeadm creates them itself.
/// </summary>
internal static class MasterFiles
{
    private const string Folder = "pki/";

    // 50 additional names of the user, and the addresses of all previous masters.
    private const int MaxSans = 200;

    // The first of three masters needs 16, and the others 12 each.
    private const int KeysOfMaster = 14;
    private const int KeysOfWorker = 2;

    public static readonly ChangeCommand Write = new("copy-pki");
    public static readonly ReadCommand ListSans = new("sans");

    /// <summary>True if the panel creates them.</summary>
    public static bool AreMadeByThePanel(KubernetesVersion version) => !KubeadmApi.KnowsValidity(version);

    /// <summary>Begins to create the keys of a new node, if the panel creates them.</summary>
    /// <param name="role">The node's role.</param>
    /// <param name="keys">The source of new keys.</param>
    public static void PrepareKeys(ClusterSpec spec, NodeRole role, RsaKeys keys)
    {
        if (AreMadeByThePanel(spec.Version))
        {
            keys.Prepare(role == NodeRole.ControlPlane ? KeysOfMaster : KeysOfWorker);
        }
    }

    /// <summary>Writes the files on a master.</summary>
    /// <param name="sentence">What the command does, for users.</param>
    public static PlannedCommand PlanWrite(Message sentence) =>
        Write.Plan(sentence, ShellScript.Text("write-master-files"), input: HostStepMessages.MasterFilesInput);

    /// <summary>Reads the names that an API server's certificate must have from the running cluster.</summary>
    public static PlannedCommand PlanSans =>
        ListSans.Plan(HostStepMessages.ReadSans, ShellScript.Text("read-api-server-names", ("KUBECTL", KubeadmText.Kubectl))).OnAnyMaster();

    /// <summary>Parses the output of <see cref="PlanSans"/>.</summary>
    /// <param name="master">The master that ran the command.</param>
    /// <exception cref="CommandFailedException">An entry is not a name or address, or there are too many.</exception>
    public static IReadOnlyList<string> ReadSans(ClusterMember master, string output)
    {
        var names = output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var why =
            names.Length > MaxSans ? HostStepMessages.TooManySans(names.Length)
            : names.FirstOrDefault(n => !MasterCertificates.IsSan(n)) is { } wrong ? HostStepMessages.InvalidSan(wrong)
            : null;
        return why is null
            ? names
            : throw new CommandFailedException(master.HostName, HostStepMessages.ReadSans, 1, why, FailureKind.Configuration);
    }

    /// <summary>The files of the first master: CAs, service account keys, and everything that the CAs sign.</summary>
    public static byte[] ForFirst(ClusterSpec spec, ClusterMember master, DateTimeOffset now, RsaKeys keys)
    {
        var files = new FileArchive();
        foreach (var (name, commonName) in MasterCertificates.Authorities)
        {
            files.Add(Folder + name, CertificateAuthority.Create(commonName, now, Validity.CaYears(spec.CertificateYears), keys));
        }

        (files[Folder + "sa.key"], files[Folder + "sa.pub"]) = CertificateAuthority.CreateServiceAccountKey(keys);
        return Sign(files, spec, master, [], MasterCertificates.KubeconfigsOfFirst(spec, master), KubeletFiles.Extent.Serving, now, keys);
    }

    /// <summary>
    /// The files of a joining master: CAs and service account keys of another master, and everything that the CAs sign. If kubeadm creates
    /// the latter, only kubelet's files.
    /// </summary>
    /// <param name="master">The joining master.</param>
    /// <param name="pki">An archive of the other master's <c>/etc/kubernetes/pki</c>.</param>
    /// <param name="sans">The result of <see cref="ReadSans"/>.</param>
    /// <param name="kubelet">Which files kubelet gets.</param>
    /// <param name="now">The current time.</param>
    /// <param name="keys">The source of new keys.</param>
    /// <param name="adminGroup">The group of the last revocation, or null. kubeadm would give admin.conf the revoked one.</param>
    public static byte[] ForJoining(
        ClusterSpec spec,
        ClusterMember master,
        ReadOnlyMemory<byte> pki,
        IReadOnlyList<string> sans,
        KubeletFiles.Extent kubelet,
        DateTimeOffset now,
        RsaKeys keys,
        string? adminGroup = null
    )
    {
        var files = Copied(pki);
        var admin = MasterCertificates.Admin(spec);
        var current = admin with { Organization = adminGroup ?? admin.Organization };
        if (AreMadeByThePanel(spec.Version))
        {
            var kubeconfigs = MasterCertificates.Kubeconfigs(spec, master).Select(k => k == admin ? current : k);
            return Sign(files, spec, master, sans, kubeconfigs, kubelet, now, keys);
        }

        using var cluster = CertificateAuthority.Open(files.Pair(Folder + MasterCertificates.ClusterAuthority));
        if (current != admin)
        {
            files[admin.File] = Kubeconfig(current, cluster, spec, now, keys);
        }

        KubeletFiles.Add(files, cluster, spec, master, kubelet, now, keys);
        return files.ToTar();
    }

    /// <summary>
    /// Renews a certificate or kubeconfig of a master: the contents stay, but the key is new. Returns the files without folders. Null for a
    /// kubeconfig that is missing and not required.
    /// </summary>
    /// <param name="certificate">The certificate or kubeconfig.</param>
    /// <param name="currentFiles">The files in the master's <c>/etc/kubernetes</c>.</param>
    /// <param name="sans">New names for the API server, or null to keep the current ones and add those that clients miss.</param>
    /// <param name="now">The current time.</param>
    /// <param name="keys">The source of new keys.</param>
    /// <param name="adminGroup">The group that admin.conf gets, or null to keep its own.</param>
    /// <exception cref="KeyNotFoundException">The CA is missing.</exception>
    public static FileArchive? Renew(
        RenewableCertificate certificate,
        ClusterSpec spec,
        ClusterMember master,
        FileArchive currentFiles,
        IReadOnlyList<string>? sans,
        DateTimeOffset now,
        RsaKeys keys,
        string? adminGroup = null
    )
    {
        using var authority = CertificateAuthority.Open(currentFiles.Pair(Folder + certificate.Authority));
        var files = new FileArchive();
        if (!certificate.IsKubeconfig)
        {
            var table = MasterCertificates.Leaves(spec, master, sans ?? []).Single(l => Folder + l.Name == certificate.File).Profile;
            var profile = sans is null && ProfileOf(currentFiles.Find(certificate.File + ".crt")) is { } existing ? existing : table;
            if (RequiredNames.Missing(RequiredNames.Of(spec, master, certificate.Path), profile.Names) is [_, ..] lost)
            {
                // Whatever has lost these has also lost the names that only some users need, such as the loopback address.
                profile = profile with { Names = [.. profile.Names, .. RequiredNames.Missing(lost.Union(table.Names), profile.Names)] };
            }

            files.Add(
                certificate.File[(certificate.File.LastIndexOf('/') + 1)..],
                authority.Issue(profile, now, spec.CertificateYears, keys)
            );
            return files;
        }

        var text = currentFiles.Find(certificate.File);
        var group = certificate.File == MasterCertificates.Admin(spec).File ? adminGroup : null;
        if (text is not null && UserOf(text) is { } user)
        {
            user = user with { Organization = group ?? user.Organization };
            files[certificate.File] = KubeconfigText.With(text, authority.Issue(user, now, spec.CertificateYears, keys));
            return files;
        }

        if (MasterCertificates.Kubeconfigs(spec, master).FirstOrDefault(k => k.File == certificate.File) is not { } missing)
        {
            return null;
        }

        files[certificate.File] = Kubeconfig(missing with { Organization = group ?? missing.Organization }, authority, spec, now, keys);
        return files;
    }

    /// <summary>The subject of a kubeconfig's certificate, or null if it has no usable one.</summary>
    public static CertificateProfile? UserOf(string? kubeconfig) => ProfileOf(KubeconfigText.ClientCertificate(kubeconfig ?? ""));

    private static string Kubeconfig(
        KubeconfigProfile profile,
        CertificateAuthority authority,
        ClusterSpec spec,
        DateTimeOffset now,
        RsaKeys keys
    )
    {
        var client = authority.Issue(
            new(profile.User, profile.Organization, CertificateUsage.Client, []),
            now,
            spec.CertificateYears,
            keys
        );
        return KubeconfigText.Of(profile, authority.Certificate, client);
    }

    private static CertificateProfile? ProfileOf(string? certificate)
    {
        try
        {
            return certificate is null ? null : CertificateProfile.Of(certificate);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static FileArchive Copied(ReadOnlyMemory<byte> pki)
    {
        var source = FileArchive.Read(pki);
        var files = new FileArchive();
        foreach (var name in JoinMaterial.PkiFiles)
        {
            files[Folder + name] = source[name];
        }

        return files;
    }

    private static byte[] Sign(
        FileArchive files,
        ClusterSpec spec,
        ClusterMember master,
        IEnumerable<string> sans,
        IEnumerable<KubeconfigProfile> kubeconfigs,
        KubeletFiles.Extent kubelet,
        DateTimeOffset now,
        RsaKeys keys
    )
    {
        var authorities = MasterCertificates.Authorities.ToDictionary(
            a => a.Name,
            a => CertificateAuthority.Open(files.Pair(Folder + a.Name))
        );
        try
        {
            foreach (var leaf in MasterCertificates.Leaves(spec, master, sans))
            {
                files.Add(Folder + leaf.Name, authorities[leaf.Authority].Issue(leaf.Profile, now, spec.CertificateYears, keys));
            }

            var cluster = authorities[MasterCertificates.ClusterAuthority];
            foreach (var profile in kubeconfigs)
            {
                files[profile.File] = Kubeconfig(profile, cluster, spec, now, keys);
            }

            KubeletFiles.Add(files, cluster, spec, master, kubelet, now, keys);
            return files.ToTar();
        }
        finally
        {
            foreach (var authority in authorities.Values)
            {
                authority.Dispose();
            }
        }
    }
}
