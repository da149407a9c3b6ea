using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Accepts every key, with any passphrase except "wrong".</summary>
public sealed class FakePrivateKeys : IPrivateKeys
{
    /// <summary>The key that <see cref="Create"/> returns.</summary>
    public static readonly string Created = SampleKeys.OpenSsh();

    public FieldError? Check(string privateKey, string? passphrase) =>
        passphrase == "wrong" ? new FieldError("passphrase", "The passphrase is wrong.") : null;

    public string Create() => Created;

    public SshPublicKey PublicHalf(string privateKey, string? passphrase, string comment) =>
        new($"ssh-ed25519 AAAAC3 {comment}", "SHA256:public");
}
