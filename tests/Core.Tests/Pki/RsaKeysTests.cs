using System.Numerics;
using System.Security.Cryptography;
using ClusterPanel.Core.Pki;
using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.Core.Tests.Pki;

public sealed class RsaKeysTests
{
    [Fact]
    public void Take_DefaultSource_GivesUnrelatedKeysOfKubeadmsSize()
    {
        using var first = new RsaKeys().Take();
        using var second = new RsaKeys().Take();

        Assert.Equal((2048, 2048), (first.KeySize, second.KeySize));
        Assert.Equal(BigInteger.One, BigInteger.GreatestCommonDivisor(Modulus(first), Modulus(second)));

        static BigInteger Modulus(RSA key) => new(key.ExportParameters(false).Modulus, isUnsigned: true, isBigEndian: true);
    }

    [Fact]
    public void Take_SomeAreCreatedInAdvance_IsAnotherKeyOfKubeadmsSizeEachTime()
    {
        var source = new RsaKeys(RelatedRsaKeys.Next);
        source.Prepare(3);

        var keys = Enumerable.Range(1, 5).Select(_ => source.Take()).ToList();

        Assert.All(keys, k => Assert.Equal(2048, k.KeySize));
        Assert.Equal(5, keys.Select(k => k.ExportSubjectPublicKeyInfoPem()).Distinct().Count());
        keys.ForEach(k => k.Dispose());
    }
}
