using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Backups;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class TargetRulesTests
{
    // Viewers can read the authorities.
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Check_AuthoritiesOfABucket_AreRefusedWithAPrivateKey(bool withKey)
    {
        using var key = ECDsa.Create();
        using var ca = new CertificateRequest("CN=ca", key, HashAlgorithmName.SHA256).CreateSelfSigned(Samples.Now, Samples.Now.AddDays(1));
        var pem = ca.ExportCertificatePem() + "\n" + (withKey ? key.ExportPkcs8PrivateKeyPem() : "");
        var target = new BackupTarget("bucket") { S3 = new("https://s3.example.org", "backups", "access") { Authorities = pem } };

        var refusal = Record.Exception(() => TargetRules.Check(target, new("secret"), null, new FakePrivateKeys()));

        Assert.Equal(withKey ? "s3.authorities" : null, ((InvalidInputException?)refusal)?.Errors.Single().Field);
    }
}
