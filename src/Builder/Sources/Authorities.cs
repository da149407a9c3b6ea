using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core;

namespace ClusterPanel.Builder.Sources;

/// <summary>The CAs of the owner's own servers.</summary>
public static class Authorities
{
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
