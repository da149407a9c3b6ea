using System.Collections.Concurrent;
using ClusterPanel.Core.Hosts;
using Renci.SshNet;
using Renci.SshNet.Common;
using Renci.SshNet.Messages.Transport;
using Renci.SshNet.Security;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Offers algorithms with SHA-1 only to hosts that support no others (OpenSSH before 6.7 and 7.2: CentOS 6, some of CentOS 7). The
/// host's page lists those in use.
/// </summary>
internal sealed class Sha1Algorithms
{
    private const string RsaWithSha1 = "ssh-rsa";
    private readonly ConcurrentDictionary<(string Address, int Port), bool> _needed = new();

    /// <summary>Removes them from the offer, unless the host is known to need them.</summary>
    /// <param name="pinned">The host's approved key, or null.</param>
    public void Limit(ConnectionInfo connection, HostKey? pinned)
    {
        if (_needed.ContainsKey((connection.Host, connection.Port)))
        {
            return;
        }

        RemoveSha1(connection.KeyExchangeAlgorithms);
        RemoveSha1(connection.HmacAlgorithms);
        connection.HostKeyAlgorithms.Remove(RsaWithSha1);
        if (pinned?.Algorithm == RsaWithSha1)
        {
            // An old host that signs with its RSA key only with SHA-1 would present another key, which would look like an attack.
            foreach (
                var other in connection.HostKeyAlgorithms.Keys.Where(a => !a.StartsWith("rsa-sha2-", StringComparison.Ordinal)).ToList()
            )
            {
                connection.HostKeyAlgorithms.Remove(other);
            }
        }
    }

    /// <summary>True if a connection failed because they were missing. They are offered to this host from now on.</summary>
    public bool AllowAfter(Exception failure, ConnectionInfo tried)
    {
        if (
            failure is not SshConnectionException { DisconnectReason: DisconnectReason.KeyExchangeFailed }
            || tried.HostKeyAlgorithms.ContainsKey(RsaWithSha1)
        )
        {
            return false;
        }

        _needed[(tried.Host, tried.Port)] = true;
        return true;
    }

    /// <summary>
    /// Wraps a key to detect signatures with SHA-1. An RSA key makes one only if the host accepts neither of the better signatures.
    /// </summary>
    public static IPrivateKeySource Last(IPrivateKeySource key) => new WatchedKey(key);

    /// <summary>The algorithms with SHA-1 that a connection uses, by their names in SSH.</summary>
    public static IReadOnlyList<string> InUse(ConnectionInfo connection)
    {
        string?[] negotiated =
        [
            connection.CurrentKeyExchangeAlgorithm,
            connection.CurrentHostKeyAlgorithm,
            connection.CurrentClientHmacAlgorithm,
            connection.CurrentServerHmacAlgorithm,
            connection
                .AuthenticationMethods.OfType<PrivateKeyAuthenticationMethod>()
                .SelectMany(m => m.KeyFiles)
                .OfType<WatchedKey>()
                .Any(k => k.SignedBySha1)
                ? RsaWithSha1
                : null,
        ];
        return [.. negotiated.OfType<string>().Where(IsSha1).Distinct()];
    }

    private static bool IsSha1(string algorithm) => algorithm == RsaWithSha1 || algorithm.Contains("sha1", StringComparison.Ordinal);

    private static void RemoveSha1<T>(IDictionary<string, T> algorithms)
    {
        foreach (var old in algorithms.Keys.Where(IsSha1).ToList())
        {
            algorithms.Remove(old);
        }
    }

    private sealed class WatchedKey(IPrivateKeySource key) : IPrivateKeySource
    {
        private readonly IReadOnlyCollection<HostAlgorithm> _algorithms =
        [
            .. key.HostKeyAlgorithms.Select(a => a.Name == RsaWithSha1 ? new Watched(a) : a),
        ];

        public IReadOnlyCollection<HostAlgorithm> HostKeyAlgorithms => _algorithms;

        public bool SignedBySha1 => _algorithms.OfType<Watched>().Any(a => a.HasSigned);
    }

    private sealed class Watched(HostAlgorithm inner) : HostAlgorithm(inner.Name)
    {
        public bool HasSigned { get; private set; }

        public override byte[] Data => inner.Data;

        public override byte[] Sign(byte[] data)
        {
            HasSigned = true;
            return inner.Sign(data);
        }

        public override bool VerifySignature(byte[] data, byte[] signature) => inner.VerifySignature(data, signature);
    }
}
