using System.Numerics;
using System.Security.Cryptography;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.EndToEnd.Faults;

/// <summary>
/// RSA keys that differ, but share their primes: six real keys give 66. They are valid, and anyone can break them. Finding primes would take
/// a tenth of the CPU time of the tests.
/// </summary>
public static class RelatedRsaKeys
{
    /// <summary>The variable with which ./test asks for them. Benchmarks do not.</summary>
    public const string Variable = "CLUSTERPANEL_TEST_RELATED_KEYS";

    private const int PublicExponent = 65537;
    private const int Bytes = 256;

    private static readonly Lock Lock = new();
    private static readonly List<BigInteger> Primes = [];
    private static readonly Queue<(BigInteger P, BigInteger Q)> Unused = new();

    public static bool AreWanted => Environment.GetEnvironmentVariable(Variable) == "yes";

    public static RSA Next()
    {
        lock (Lock)
        {
            if (Unused.Count == 0)
            {
                using var key = RsaKeys.Create();
                var real = key.ExportParameters(includePrivateParameters: true);
                foreach (var bytes in new[] { real.P, real.Q })
                {
                    var prime = new BigInteger(bytes, isUnsigned: true, isBigEndian: true);
                    Primes.ForEach(other => Unused.Enqueue((prime, other)));
                    Primes.Add(prime);
                }
            }

            var (p, q) = Unused.Dequeue();
            return Of(p, q);
        }
    }

    // RFC 8017, section 3.2.
    private static RSA Of(BigInteger p, BigInteger q)
    {
        var order = (p - 1) * (q - 1);
        var d = (1 + order * (PublicExponent - Inverse(order, PublicExponent))) / PublicExponent;
        return RSA.Create(
            new RSAParameters
            {
                Modulus = Padded(p * q, Bytes),
                Exponent = Padded(PublicExponent, 3),
                D = Padded(d % (order / BigInteger.GreatestCommonDivisor(p - 1, q - 1)), Bytes),
                P = Padded(p, Bytes / 2),
                Q = Padded(q, Bytes / 2),
                DP = Padded(d % (p - 1), Bytes / 2),
                DQ = Padded(d % (q - 1), Bytes / 2),
                InverseQ = Padded(Inverse(q, p), Bytes / 2),
            }
        );
    }

    private static BigInteger Inverse(BigInteger number, BigInteger prime) => BigInteger.ModPow(number, prime - 2, prime);

    private static byte[] Padded(BigInteger number, int length)
    {
        var bytes = number.ToByteArray(isUnsigned: true, isBigEndian: true);
        return [.. new byte[length - bytes.Length], .. bytes];
    }
}
