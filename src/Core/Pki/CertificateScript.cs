using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Pki;

/// <summary>Reads a node's certificates. It reads no keys.</summary>
internal static class CertificateScript
{
    /// <summary>A script that prints, for each file, a line <c>file PATH</c> and its certificates in PEM.</summary>
    public static string Text { get; } = ShellScript.Text("read-certificates");

    private const int MaxCertificates = 1000;
    private const int MaxNames = 1000;
    private const int MaxNameLength = 1024;

    // The panel compares these paths. If a password is part of one, it must still match.
    private static readonly HashSet<string> KnownFiles =
    [
        "/root/.kube/config",
        "/var/lib/kubelet/pki/kubelet-client-current.pem",
        "/var/lib/kubelet/pki/kubelet.crt",
        .. RenewableCertificate.All.Select(c => c.Path),
        .. MasterCertificates.Authorities.Select(a => $"/etc/kubernetes/pki/{a.Name}.crt"),
    ];

    /// <summary>
    /// Parses the output of <see cref="Text"/>. Ignores text that is not a certificate, and removes the secrets of the host's credential.
    /// With the cluster's spec, it also finds the missing names.
    /// </summary>
    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static IReadOnlyList<NodeCertificate> Parse(ClusterMember member, CommandResult result, ClusterSpec? spec = null) =>
        HostAnswer.Read(member.HostName, PkiMessages.CertificatesAnswer, result.Output, text =>
            HostAnswer.List(PkiMessages.CertificateList, Find(member, text, result.Redactor, spec), MaxCertificates)
        );

    /// <summary>The certificates of a node, each with the difference between the host's clock and this time.</summary>
    public static IReadOnlyList<NodeCertificate> Parse(
        ClusterMember member,
        CommandResult result,
        DateTimeOffset now,
        ClusterSpec? spec = null
    )
    {
        var offset =
            result.Output.Split('\n', 2)[0].Split(' ') is ["now", var text]
            && uint.TryParse(text, CultureInfo.InvariantCulture, out var time)
                ? DateTimeOffset.FromUnixTimeSeconds(time) - now
                : TimeSpan.Zero;
        return [.. Parse(member, result, spec).Select(c => c with { ClockOffset = offset })];
    }

    private static IEnumerable<NodeCertificate> Find(ClusterMember member, string output, Redactor redactor, ClusterSpec? spec)
    {
        var file = "";
        var pem = new List<string>();
        IEnumerable<string> required = [];
        foreach (var line in output.Split('\n').Select(l => l.TrimEnd('\r')))
        {
            if (line.StartsWith("file ", StringComparison.Ordinal))
            {
                var path = HostAnswer.Text(PkiMessages.FileName, line["file ".Length..], MaxNameLength);
                (file, pem) = (KnownFiles.Contains(path) ? path : redactor.Clean(path), []);
                required = spec is null ? [] : RequiredNames.Of(spec, member, file);
                continue;
            }

            pem.Add(line);
            if (line.StartsWith("-----END CERTIFICATE-----", StringComparison.Ordinal))
            {
                if (Read(member, file, string.Join('\n', pem), redactor, required) is { } certificate)
                {
                    yield return certificate;
                }

                // Any further certificates in the file are those of its issuers.
                (pem, required) = ([], []);
            }
        }
    }

    /// <summary>The record of a member's certificate, without the secrets that <paramref name="redactor"/> knows.</summary>
    /// <exception cref="HostAnswerException">The certificate has too many or invalid names.</exception>
    public static NodeCertificate Of(ClusterMember member, string file, bool inMemory, X509Certificate2 certificate, Redactor redactor) =>
        HostAnswer.Read(member.HostName, PkiMessages.CertificateAnswer(file), () =>
            new NodeCertificate(
                member.HostId,
                member.HostName,
                file,
                inMemory,
                redactor.Clean(HostAnswer.Text(PkiMessages.Subject, certificate.Subject, MaxNameLength)),
                redactor.Clean(HostAnswer.Text(PkiMessages.Issuer, certificate.Issuer, MaxNameLength)),
                HostAnswer.List(
                    PkiMessages.NameList,
                    CertificateProfile
                        .NamesOf(certificate)
                        .Select(n => redactor.Clean(HostAnswer.Text(PkiMessages.Name, n, MaxNameLength))),
                    MaxNames
                ),
                certificate.NotBefore.ToUniversalTime(),
                certificate.NotAfter.ToUniversalTime()
            )
        );

    private static NodeCertificate? Read(ClusterMember member, string file, string pem, Redactor redactor, IEnumerable<string> required)
    {
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(pem);

            // The record's names do not tell, because a password can be a part of one.
            return Of(member, file, false, certificate, redactor) with
            {
                MissingNames = RequiredNames.Missing(required, CertificateProfile.NamesOf(certificate)),
                KeyHash = CertificateBundle.KeyHash(certificate),
            };
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
