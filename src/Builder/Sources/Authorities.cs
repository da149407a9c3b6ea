using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core;

namespace ClusterPanel.Builder.Sources;

/// <summary>The CAs of the owner's own servers.</summary>
public static class Authorities
{
    /// <summary>Trusts these CAs beside those of the system. Null if there are none.</summary>
    public static X509ChainPolicy? Policy(X509Certificate2Collection? authorities)
    {
        if (authorities is not { Count: > 0 })
        {
            return null;
        }

        using var system = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        policy.CustomTrustStore.AddRange(system.Certificates);
        policy.CustomTrustStore.AddRange(authorities);
        return policy;
    }

    /// <exception cref="InvalidInputException">The text has no certificate.</exception>
    public static X509Certificate2Collection Parse(string pem, string field)
    {
        try
        {
            var authorities = new X509Certificate2Collection();
            authorities.ImportFromPem(pem);
            return authorities.Count > 0 ? authorities : throw new CryptographicException();
        }
        catch (CryptographicException)
        {
            throw new InvalidInputException(field, BuilderMessages.CertificateInvalid);
        }
    }
}
