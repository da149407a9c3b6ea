using System.Net;
using System.Numerics;
using static ClusterPanel.Core.Networking.Ipv4Networks;

namespace ClusterPanel.Core.Networking;

/// <summary>Consecutive IPv4 addresses, as numbers.</summary>
internal sealed record Ipv4Range(uint First, uint Last)
{
    /// <summary>Reads <c>FIRST-LAST</c>, a CIDR without host bits, or one address. Null for any other text.</summary>
    public static Ipv4Range? Parse(string text)
    {
        if (TryParse(text, out var network))
        {
            return network.ToString() == text ? Of(network) : null;
        }

        var ends = text.Split('-');
        if (ends.Length > 2 || !ends.All(IsIPv4))
        {
            return null;
        }

        var range = new Ipv4Range(Number(IPAddress.Parse(ends[0])), Number(IPAddress.Parse(ends[^1])));
        return range.First <= range.Last ? range : null;
    }

    /// <summary>The valid ones of these texts.</summary>
    public static IReadOnlyList<Ipv4Range> ParseAll(IEnumerable<string>? texts) => [.. (texts ?? []).Select(Parse).OfType<Ipv4Range>()];

    public static Ipv4Range Of(IPNetwork network)
    {
        var first = Number(network.BaseAddress);
        return new(first, (uint)(first + (1L << (32 - network.PrefixLength)) - 1));
    }

    public bool Contains(string address) => IsIPv4(address) && Contains(Parse(address)!);

    public bool Contains(Ipv4Range other) => First <= other.First && other.Last <= Last;

    public bool Overlaps(Ipv4Range other) => First <= other.Last && other.First <= Last;

    /// <summary>The fewest networks that have exactly these addresses.</summary>
    public IEnumerable<IPNetwork> Networks()
    {
        long next = First;
        while (next <= Last)
        {
            var hostBits = Math.Min(BitOperations.TrailingZeroCount(next), BitOperations.Log2((ulong)(Last - next + 1)));
            yield return new(Address((uint)next), 32 - hostBits);
            next += 1L << hostBits;
        }
    }

    public override string ToString() => $"{Address(First)}-{Address(Last)}";
}
