using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>The CAs and keys that all masters share, and how the panel checks a copy that another master offers.</summary>
internal static class SharedKeys
{
    public const string ClusterAuthority = Folder + "ca.crt";

    private const string Folder = "/etc/kubernetes/pki/";
    private const string PrivateKey = Folder + "sa.key";
    private const string PublicKey = Folder + "sa.pub";

    public static IReadOnlyList<string> Paths { get; } =
    [PrivateKey, PublicKey, ClusterAuthority, Folder + "front-proxy-ca.crt", Folder + "etcd/ca.crt"];

    /// <summary>False for a copy of the cluster's CA that has a certificate which the panel has not stored.</summary>
    public static async Task<bool> IsTrustedAsync(StepContext context, string path, byte[] copy)
    {
        if (path != ClusterAuthority || await context.Kubeconfig.OpenAsync() is not { } stored)
        {
            return true;
        }

        try
        {
            return CertificateBundle.Read(Encoding.UTF8.GetString(copy)).All(stored.Trusts);
        }
        catch (FormatException)
        {
            return false;
        }
    }

    /// <summary>The path of the other half of a pair, or null.</summary>
    public static string? CounterpartOf(string path) =>
        path switch
        {
            PrivateKey => PublicKey,
            _ => Paths.Contains(path) ? Path.ChangeExtension(path, "key") : null,
        };

    /// <summary>True if a copy belongs to its counterpart. Nothing vouches for further keys or CAs in the copy.</summary>
    public static bool Fit(string path, string copy, string counterpart)
    {
        if (copy.AsSpan().Count("-----BEGIN") != 1)
        {
            return false;
        }

        try
        {
            if (path is PrivateKey or PublicKey)
            {
                return path == PrivateKey
                    ? CertificateAuthority.IsKeyPair(copy, counterpart)
                    : CertificateAuthority.IsKeyPair(counterpart, copy);
            }

            using var authority = CertificateAuthority.Open(new(copy, counterpart));
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}
