using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Pki;

/// <summary>A certificate on a node.</summary>
/// <param name="HostId">ID of the node's host.</param>
/// <param name="HostName">Name of the host in the inventory.</param>
/// <param name="File">The file that contains the certificate, which can be a kubeconfig, or the component that has it in memory.</param>
/// <param name="InMemory">
/// True if a component signed the certificate for itself at its start. It is valid for a year, and only a restart renews it.
/// </param>
/// <param name="Subject">The certificate's subject.</param>
/// <param name="Issuer">Subject of the CA that signed it.</param>
/// <param name="Names">DNS names and IP addresses for which the certificate is valid.</param>
/// <param name="Begins">The beginning of its validity.</param>
/// <param name="Ends">The end of its validity.</param>
public sealed record NodeCertificate(
    Guid HostId,
    string HostName,
    string File,
    bool InMemory,
    string Subject,
    string Issuer,
    IReadOnlyList<string> Names,
    DateTimeOffset Begins,
    DateTimeOffset Ends
)
{
    /// <summary>The file with the cluster's CA, which every node has.</summary>
    public const string ClusterAuthorityFile = "/etc/kubernetes/pki/ca.crt";

    /// <summary>A certificate in memory is valid for a year. The panel warns after 300 days, so that a restart can be planned.</summary>
    private const int DaysInMemory = 65;

    /// <summary>How far the clock of its host was ahead of the panel's when it was read.</summary>
    public TimeSpan ClockOffset { get; init; }

    /// <summary>The names that clients used when it was read, and for which it is not valid.</summary>
    public IReadOnlyList<string> MissingNames { get; init; } = [];

    /// <summary>Identifies the public key, which an extended CA keeps. Null for a certificate in memory.</summary>
    public string? KeyHash { get; init; }

    /// <summary>True for a certificate in the file of a CA.</summary>
    public bool IsAuthority => File.EndsWith("ca.crt", StringComparison.Ordinal) && RenewedAs is null;

    /// <summary><see cref="File"/> for readers of any language.</summary>
    public Message Place
    {
        get => field ?? File;
        init;
    }

    /// <summary>
    /// The name for renewing the certificate (<see cref="RenewableCertificate"/>). Null for a CA.
    /// </summary>
    public string? RenewedAs => RenewableCertificate.NameOf(File, InMemory);

    /// <summary>The latest end of the cluster's CA among these certificates. Null if the CA is not among them.</summary>
    public static DateTimeOffset? EndOfClusterAuthority(IEnumerable<NodeCertificate> certificates) =>
        certificates.Where(c => c.File == ClusterAuthorityFile).Max(c => (DateTimeOffset?)c.Ends);

    /// <summary>
    /// True if the certificate is valid for much less time than the cluster's others, because somebody ran <c>kubeadm certs renew</c> or
    /// upgraded the cluster.
    /// </summary>
    /// <param name="years">The cluster's setting.</param>
    /// <param name="authority">
    /// The end of the CA's validity, or null if it is unknown. No certificate is valid for longer than its CA.
    /// </param>
    public bool IsShort(int years, DateTimeOffset? authority) =>
        !InMemory && Validity.IsShort(Begins, Ends, years, authority) && RenewedAs is not null;

    /// <summary>True if the panel warns about the certificate.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="warnDays">Number of days before the end at which the panel warns about certificates in files.</param>
    public bool EndsSoon(DateTimeOffset now, int warnDays) => Ends - now < TimeSpan.FromDays(InMemory ? DaysInMemory : warnDays);
}
