using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>CPU and memory as the API writes them, such as <c>100m</c>, <c>64Mi</c> or <c>129e6</c>.</summary>
internal sealed partial record Quantities(string? Cpu, string? Memory)
{
    // Anybody who may create a pod can request 1e100, and must not make all sums unknown with it.
    private const decimal Most = 1e18m;

    /// <summary>A quantity in cores or bytes. A missing one is 0.</summary>
    /// <exception cref="FormatException">The text is not a quantity.</exception>
    public static decimal Parse(string? text)
    {
        if (Pattern().Match(text ?? "0") is not { Success: true, Groups: var parts })
        {
            throw new MalformedException(PlacementMessages.QuantityInvalid);
        }

        var unit = parts[2].Value switch
        {
            [var binary, 'i'] => 1L << (10 * " KMGTPE".IndexOf(binary, StringComparison.Ordinal)),
            ['n'] => 1e-9m,
            ['u'] => 1e-6m,
            ['m'] => 1e-3m,
            // As a double, a power of 1000 is exact only if it is a whole number.
            [var metric] => (decimal)Math.Pow(1000, " kMGTPE".IndexOf(metric, StringComparison.Ordinal)),
            _ => 1m,
        };
        var fits = decimal.TryParse(parts[1].ValueSpan, NumberStyles.Float, CultureInfo.InvariantCulture, out var number);
        return fits && number < Most / unit ? number * unit : Most;
    }

    /// <summary>Rounds up, as Kubernetes does.</summary>
    public static long Whole(decimal amount) => (long)Math.Ceiling(Math.Min(amount, Most));

    [GeneratedRegex(@"^(\+?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:[eE][+-]?[0-9]+)?)([KMGTPE]i|[numkMGTPE])?\z", RegexOptions.CultureInvariant)]
    private static partial Regex Pattern();
}
