using ClusterPanel.Core.Hosts;
using Renci.SshNet;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Chooses which of its keys a host presents.</summary>
internal static class HostKeys
{
    /// <summary>
    /// Requests the pinned key's type first. A host has several keys. Without this, an update on either side could make it present another
    /// one, which would look like an attack.
    /// </summary>
    public static void Prefer(ConnectionInfo connection, HostKey? pinned)
    {
        var algorithms = connection.HostKeyAlgorithms;
        foreach (var certificate in algorithms.Keys.Where(k => k.Contains("-cert-", StringComparison.Ordinal)).ToList())
        {
            algorithms.Remove(certificate);
        }

        if (pinned is null)
        {
            return;
        }

        // An RSA key supports three signature algorithms (RFC 8332).
        string[] first = pinned.Algorithm == "ssh-rsa" ? ["rsa-sha2-512", "rsa-sha2-256", "ssh-rsa"] : [pinned.Algorithm];
        var position = 0;
        foreach (var algorithm in first.Where(algorithms.ContainsKey))
        {
            algorithms.SetPosition(algorithm, position++);
        }
    }
}
