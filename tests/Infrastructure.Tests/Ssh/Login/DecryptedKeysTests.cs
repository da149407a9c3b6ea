using System.Security.Cryptography;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

public sealed class DecryptedKeysTests
{
    private readonly DecryptedKeys _keys = new();

    [Fact]
    public void Open_KeyWithPassphraseThatIsInUse_IsNotDecryptedAgain()
    {
        var first = _keys.Open(SampleKeys.Putty3Encrypted, SampleKeys.Passphrase);

        Assert.Same(first, _keys.Open(SampleKeys.Putty3Encrypted, SampleKeys.Passphrase));
        Assert.NotSame(first, _keys.Open(SampleKeys.Putty2Encrypted, SampleKeys.Passphrase));
        Assert.ThrowsAny<Exception>(() => _keys.Open(SampleKeys.Putty3Encrypted, "wrong"));
    }

    [Fact]
    public void Open_ManyLoginsAtOnce_SignCorrectly()
    {
        var algorithm = _keys.Open(SampleKeys.Putty3Encrypted, SampleKeys.Passphrase).HostKeyAlgorithms.First();

        var signed = Enumerable
            .Range(0, 100)
            .Select(_ => RandomNumberGenerator.GetBytes(100))
            .AsParallel()
            .Select(data => (Data: data, Signature: algorithm.Sign(data)))
            .ToList();

        Assert.All(signed, s => Assert.True(algorithm.VerifySignature(s.Data, s.Signature)));
    }
}
