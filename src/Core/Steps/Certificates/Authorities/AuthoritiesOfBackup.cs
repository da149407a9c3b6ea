using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>A backup from before an extension has the old CAs, which may have expired since.</summary>
internal static class AuthoritiesOfBackup
{
    /// <summary>The backup's CAs, with the end that the cluster's have now. Expired ones get the cluster's validity.</summary>
    /// <param name="pki">The backup's CAs with their keys.</param>
    /// <param name="stored">The cluster's CA in the panel's kubeconfig, or null. The panel stores none of the other two.</param>
    /// <param name="years">The cluster's validity.</param>
    /// <param name="now">The current time.</param>
    public static FileArchive Extend(FileArchive pki, string? stored, int years, DateTimeOffset now)
    {
        const string ClusterFile = MasterCertificates.ClusterAuthority + ".crt";
        var old = pki[ClusterFile];
        pki[ClusterFile] = stored is null ? old : AuthorityExtension.Update(old, stored);
        var hasExpired = AuthorityExtension.Names.Any(name => EndOf(pki[name + ".crt"]) < now);
        var end = EndOf(pki[ClusterFile]);
        if (pki[ClusterFile] == old && !hasExpired)
        {
            return pki;
        }

        var until = pki[ClusterFile] == old || end < now ? Validity.End(now, Validity.CaYears(years)) : end;
        var authorities = AuthorityExtension.Sign(pki, until);
        foreach (var name in AuthorityExtension.Names)
        {
            pki[name + ".crt"] = AuthorityExtension.Update(pki[name + ".crt"], authorities);
        }

        return pki;
    }

    private static DateTimeOffset EndOf(string pem) => CertificateBundle.Read(pem)[0].NotAfter.ToUniversalTime();
}
