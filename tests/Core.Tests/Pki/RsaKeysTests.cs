using System.Numerics;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using ClusterPanel.Core.Pki;
using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.Core.Tests.Pki;

public sealed class RsaKeysTests
{
    private static Func<RSA>? _panelsSource;

    // For all tests of this project.
    [ModuleInitializer]
    internal static void SaveTime()
    {
        _panelsSource = RsaKeys.Source;
        RelatedRsaKeys.Use();
    }

    [Fact]
    public void Source_NotReplaced_GivesUnrelatedKeysOfKubeadmsSize()
    {
        using var first = _panelsSource!();
        using var second = _panelsSource();

        Assert.Equal((2048, 2048), (first.KeySize, second.KeySize));
        Assert.Equal(BigInteger.One, BigInteger.GreatestCommonDivisor(Modulus(first), Modulus(second)));

        static BigInteger Modulus(RSA key) => new(key.ExportParameters(false).Modulus, isUnsigned: true, isBigEndian: true);
    }

    [Fact]
    public void Take_SomeAreCreatedInAdvance_IsAnotherKeyOfKubeadmsSizeEachTime()
    {
        RsaKeys.Prepare(3);

        var keys = Enumerable.Range(1, 5).Select(_ => RsaKeys.Take()).ToList();

        Assert.All(keys, k => Assert.Equal(2048, k.KeySize));
        Assert.Equal(5, keys.Select(k => k.ExportSubjectPublicKeyInfoPem()).Distinct().Count());
        keys.ForEach(k => k.Dispose());
    }
}
