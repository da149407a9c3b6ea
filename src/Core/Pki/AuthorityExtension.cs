using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// Gives CAs a later end. An extended CA keeps its key, subject and key identifier, so each of its two certificates verifies what the other
/// has signed.
/// </summary>
internal static partial class AuthorityExtension
{
    // A second run must spread the CAs of the first, and not make new ones.
    private static readonly TimeSpan Tolerance = TimeSpan.FromDays(30);

    /// <summary>The paths of the three CAs in <c>/etc/kubernetes/pki</c>, without the extension.</summary>
    public static IEnumerable<string> Names => MasterCertificates.Authorities.Select(a => a.Name);

    /// <summary>True if an extension would gain next to nothing.</summary>
    public static bool Reaches(DateTimeOffset end, DateTimeOffset wanted) => end > wanted - Tolerance;

    /// <summary>Why the panel cannot extend a master's CAs, or null.</summary>
    /// <param name="master">The master's name.</param>
    /// <param name="pki">Its CAs with their keys.</param>
    public static Message? WhyNot(string master, FileArchive pki)
    {
        foreach (var name in Names)
        {
            if (Array.Find([name + ".crt", name + ".key"], file => pki.Find(file) is null) is { } missing)
            {
                return PkiMessages.AuthorityFileMissing(master, missing);
            }

            using var authority = CertificateAuthority.Open(pki.Pair(name));
            if (!authority.IsSelfSigned)
            {
                return PkiMessages.AuthorityHasIssuer(master, name + ".crt", authority.Issuer);
            }
        }

        return null;
    }

    /// <summary>A certificate for each self-signed CA, in PEM. It is the present one if that is valid for long enough.</summary>
    /// <param name="pki">The CAs with their keys.</param>
    /// <param name="until">The wanted end.</param>
    public static string Sign(FileArchive pki, DateTimeOffset until)
    {
        var certificates = "";
        foreach (var name in Names)
        {
            using var authority = CertificateAuthority.Open(pki.Pair(name));
            var stays = !authority.IsSelfSigned || Reaches(authority.End, until);
            certificates += stays ? authority.Certificate : authority.Extend(until);
        }

        return certificates;
    }

    /// <summary>Replaces each certificate in a text for whose key there is one with a later end. All else stays as it is.</summary>
    /// <param name="text">A file with CAs in PEM.</param>
    /// <param name="authorities">The cluster's CAs in PEM.</param>
    /// <exception cref="FormatException">A certificate is invalid.</exception>
    public static string Update(string text, string authorities)
    {
        var known = CertificateBundle.Read(authorities);
        return Pem().Replace(text, pem => Later(CertificateBundle.Read(pem.Value)[0], known)?.ExportCertificatePem() ?? pem.Value);
    }

    private static X509Certificate2? Later(X509Certificate2 old, X509Certificate2Collection known) =>
        known.FirstOrDefault(c =>
            CertificateBundle.KeyHash(c) == CertificateBundle.KeyHash(old) && c.Subject == old.Subject && c.NotAfter > old.NotAfter
        );

    [GeneratedRegex("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")]
    private static partial Regex Pem();
}
