using ClusterPanel.Infrastructure.Secrets;

namespace ClusterPanel.Infrastructure.Tests.Secrets;

public sealed class SecretKindTests
{
    // The name of its kind takes part in the encryption of a secret. Under another name, nobody could decrypt it.
    [Fact]
    public void Names_OfStoredSecrets_AreThoseUsedForTheirEncryption() =>
        Assert.Equal(
            [
                "Canary",
                "Credential",
                "Kubeconfig",
                "HostRecord",
                "Answer",
                "SecondFactor",
                "PackageAddress",
                "PackageSources",
                "Setting",
                "FingerprintKey",
                "Channel",
                "RecoveryKey",
                "BackupTarget",
                "Apply",
            ],
            Enum.GetNames<SecretKind>()
        );
}
