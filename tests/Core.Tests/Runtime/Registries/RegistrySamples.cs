using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Tests.Runtime;

internal static class RegistrySamples
{
    public static Registry Hub { get; } = new("docker.io") { Mirrors = ["https://own.example:5000"] };

    public static Registry Own { get; } =
        new("own.example:5000")
        {
            Ca = MakeCa(),
            User = "u",
            Password = ClusterSecret.Of([.. "p"u8]),
        };

    private static string MakeCa()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=own", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            Samples.Now,
            Samples.Now.AddDays(1)
        );
        return certificate.ExportCertificatePem();
    }
}
