using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Pki;

/// <summary>A certificate authority with its key in memory.</summary>
public sealed class CertificateAuthority : IDisposable
{
    // The clocks of hosts differ. A certificate that starts now would not be valid yet on some of them.
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromHours(1);

    private readonly X509Certificate2 _certificate;
    private readonly AsymmetricAlgorithm _key;

    private CertificateAuthority(X509Certificate2 certificate, AsymmetricAlgorithm key)
    {
        _certificate = certificate;
        _key = key;
    }

    /// <summary>The certificate in PEM.</summary>
    public string Certificate => _certificate.ExportCertificatePem() + "\n";

    /// <summary>The end of the CA's validity. Certificates that it signs expire then at the latest.</summary>
    public DateTimeOffset End => _certificate.NotAfter.ToUniversalTime();

    /// <summary>The subject of the CA that has signed this one.</summary>
    public string Issuer => _certificate.Issuer;

    /// <summary>False for an intermediate CA, also if it has its issuer's name.</summary>
    public bool IsSelfSigned
    {
        get
        {
            var issuerKey = _certificate.Extensions.OfType<X509AuthorityKeyIdentifierExtension>().FirstOrDefault()?.KeyIdentifier;
            var ownKey = _certificate.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault()?.SubjectKeyIdentifierBytes;
            var hasOtherKey = issuerKey is { } issuer && ownKey is { } own && !issuer.Span.SequenceEqual(own.Span);
            return _certificate.Subject == _certificate.Issuer && !hasOtherKey;
        }
    }

    private X509SignatureGenerator Signer =>
        _key is RSA rsa
            ? X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1)
            : X509SignatureGenerator.CreateForECDsa((ECDsa)_key);

    /// <summary>Creates a self-signed CA.</summary>
    /// <param name="commonName">Common name, for example <c>kubernetes</c>.</param>
    /// <param name="now">The current time.</param>
    /// <param name="years">Validity in years.</param>
    /// <param name="keys">The source of new keys.</param>
    public static CertificateAndKey Create(string commonName, DateTimeOffset now, int years, RsaKeys keys)
    {
        using var key = keys.Take();
        var request = Request(new CertificateProfile(commonName, null, 0, [commonName]), key);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(
                X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyEncipherment | X509KeyUsageFlags.KeyCertSign,
                true
            )
        );
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        using var certificate = request.Create(
            request.SubjectName,
            X509SignatureGenerator.CreateForRSA(key, RSASignaturePadding.Pkcs1),
            now - ClockTolerance,
            Validity.End(now, years),
            Serial()
        );
        return new CertificateAndKey(certificate.ExportCertificatePem() + "\n", key.ExportRSAPrivateKeyPem() + "\n");
    }

    /// <summary>Creates a key pair like kubeadm's <c>sa.key</c> and <c>sa.pub</c>, in PEM.</summary>
    public static (string Private, string Public) CreateServiceAccountKey(RsaKeys keys)
    {
        using var key = keys.Take();
        return (key.ExportRSAPrivateKeyPem() + "\n", key.ExportSubjectPublicKeyInfoPem() + "\n");
    }

    /// <summary>True if one of the public keys belongs to the private key.</summary>
    /// <param name="key">The private key in PEM, RSA or ECDSA.</param>
    /// <param name="publicKeys">Public keys in PEM. Several while a key is being replaced.</param>
    /// <exception cref="CryptographicException"><paramref name="key"/> is not a private key.</exception>
    public static bool IsKeyPair(string key, string publicKeys)
    {
        using var rsa = RSA.Create();
        using var ecdsa = ECDsa.Create();
        var publicKey = PublicKeyOf(rsa, key)
            ?? PublicKeyOf(ecdsa, key)
            ?? throw new CryptographicException(PkiMessages.NoPrivateKey.English);
        return string.Concat(publicKeys.Split('\n', StringSplitOptions.TrimEntries)).Contains(publicKey, StringComparison.Ordinal);
    }

    /// <summary>Opens an existing CA. Its key can be RSA or ECDSA.</summary>
    /// <exception cref="CryptographicException">The texts are not a certificate and a key, or do not belong together.</exception>
    public static CertificateAuthority Open(CertificateAndKey authority)
    {
        try
        {
            var certificate = X509Certificate2.CreateFromPem(authority.Certificate, authority.Key);
            return new CertificateAuthority(
                certificate,
                (AsymmetricAlgorithm?)certificate.GetRSAPrivateKey()
                    ?? certificate.GetECDsaPrivateKey()
                    ?? throw new CryptographicException(PkiMessages.AuthorityKeyTypeNotSupported.English)
            );
        }
        catch (ArgumentException e)
        {
            throw new CryptographicException(PkiMessages.AuthorityKeyNotOfCertificate.English, e);
        }
    }

    /// <summary>Creates a key and signs a certificate for it, which expires with the CA at the latest.</summary>
    /// <param name="profile">Subject, names and usage of the certificate.</param>
    /// <param name="now">The current time.</param>
    /// <param name="years">Requested validity in years.</param>
    /// <param name="keys">The source of new keys.</param>
    public CertificateAndKey Issue(CertificateProfile profile, DateTimeOffset now, int years, RsaKeys keys) =>
        Issue(profile, now, Validity.End(now, years), keys);

    /// <summary>Issues a certificate that is to expire at a given moment.</summary>
    public CertificateAndKey Issue(CertificateProfile profile, DateTimeOffset now, DateTimeOffset until, RsaKeys keys)
    {
        using var key = keys.Take();
        var request = Request(profile, key);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyEncipherment, true)
        );
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(Usages(profile.Usage), false));

        // The CAs of old versions of kubeadm have no key identifier.
        if (_certificate.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault() is { } identifier)
        {
            request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(identifier));
        }

        var begin = Later(now - ClockTolerance, _certificate.NotBefore.ToUniversalTime());
        var end = Earlier(until, End);
        using var certificate = request.Create(_certificate.SubjectName, Signer, begin, end, Serial());
        return new CertificateAndKey(certificate.ExportCertificatePem() + "\n", key.ExportRSAPrivateKeyPem() + "\n");
    }

    /// <summary>The certificate of a self-signed CA with another end and serial number, in PEM.</summary>
    public string Extend(DateTimeOffset until)
    {
        var request = new CertificateRequest(_certificate.SubjectName, _certificate.PublicKey, HashAlgorithmName.SHA256);

        // A reference to the old serial number would make the new certificate look as if another had signed it.
        foreach (
            var extension in _certificate.Extensions.Where(e => e is not X509AuthorityKeyIdentifierExtension { SerialNumber: not null })
        )
        {
            request.CertificateExtensions.Add(extension);
        }

        using var certificate = request.Create(_certificate.SubjectName, Signer, _certificate.NotBefore.ToUniversalTime(), until, Serial());
        return certificate.ExportCertificatePem() + "\n";
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _key.Dispose();
        _certificate.Dispose();
    }

    private static string? PublicKeyOf(AsymmetricAlgorithm algorithm, string key)
    {
        try
        {
            algorithm.ImportFromPem(key);
            return Convert.ToBase64String(algorithm.ExportSubjectPublicKeyInfo());
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return null;
        }
    }

    private static CertificateRequest Request(CertificateProfile profile, RSA key)
    {
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(profile.CommonName);
        if (profile.Organization is not null)
        {
            subject.AddOrganizationName(profile.Organization);
        }

        var request = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        if (profile.Names.Count > 0)
        {
            var names = new SubjectAlternativeNameBuilder();
            foreach (var name in profile.Names.Distinct(StringComparer.Ordinal))
            {
                // A hostname can be "1", which parsers also accept as an address.
                if (name.AsSpan().ContainsAny('.', ':') && IPAddress.TryParse(name, out var address))
                {
                    names.AddIpAddress(address);
                }
                else
                {
                    names.AddDnsName(name);
                }
            }

            request.CertificateExtensions.Add(names.Build());
        }

        return request;
    }

    private static OidCollection Usages(CertificateUsage usage)
    {
        var usages = new OidCollection();
        if (usage.HasFlag(CertificateUsage.Server))
        {
            usages.Add(new Oid(CertificateUsages.Server));
        }

        if (usage.HasFlag(CertificateUsage.Client))
        {
            usages.Add(new Oid(CertificateUsages.Client));
        }

        return usages;
    }

    // Positive, of full length (RFC 5280, 4.1.2.2: at most 20 octets) and unpredictable.
    private static byte[] Serial()
    {
        var serial = RandomNumberGenerator.GetBytes(16);
        serial[0] = (byte)((serial[0] & 0x3F) | 0x40);
        return serial;
    }

    private static DateTimeOffset Later(DateTimeOffset a, DateTimeOffset b) => a > b ? a : b;

    private static DateTimeOffset Earlier(DateTimeOffset a, DateTimeOffset b) => a < b ? a : b;
}
