namespace ClusterPanel.Infrastructure.Secrets;

/// <summary>Kinds of stored secrets. The encryption depends on the names, so they must not change.</summary>
internal enum SecretKind
{
    Canary,
    Credential,
    Kubeconfig,
    HostRecord,
    Answer,
    SecondFactor,
    PackageAddress,
    PackageSources,
    Setting,
    FingerprintKey,
    Channel,
    RecoveryKey,
    BackupTarget,
    Apply,
}
