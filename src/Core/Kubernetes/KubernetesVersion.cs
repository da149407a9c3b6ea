using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Kubernetes;

/// <summary>A Kubernetes version. Versions have an order, in which a pre-release comes before its release.</summary>
/// <param name="Major">Always 1 until now.</param>
/// <param name="Minor">The minor version.</param>
/// <param name="Patch">The patch version.</param>
/// <param name="PreRelease">The pre-release, for example <c>rc.1</c>. Empty for a release.</param>
[JsonConverter(typeof(KubernetesVersionJsonConverter))]
public sealed partial record KubernetesVersion(int Major, int Minor, int Patch, string PreRelease = "") : IComparable<KubernetesVersion>
{
    // alpha, beta and rc are in alphabetical order.
    private const char AfterPreReleases = '~';

    /// <summary>What this minor version needs, and what it no longer supports.</summary>
    public KubernetesRelease Release => KubernetesReleases.Of(this);

    private (int, int, int, char, int, int) Rank
    {
        get
        {
            var parts = PreRelease.Split('.');
            return (Major, Minor, Patch, PreRelease.Length == 0 ? AfterPreReleases : PreRelease[0], Number(1), Number(2));

            int Number(int part) =>
                int.TryParse(parts.ElementAtOrDefault(part), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
        }
    }

    /// <summary>
    /// Parses <c>v1.20.2</c>, <c>1.20.2</c> or <c>v1.38.0-rc.1</c>. Omits the suffix of a build, such as <c>+k3s1</c>.
    /// </summary>
    /// <exception cref="FormatException">The text is not a version.</exception>
    public static KubernetesVersion Parse(string text) =>
        TryParse(text, out var version) ? version : throw new MalformedException(KubernetesMessages.VersionInvalid(text));

    /// <summary>Parses a version as <see cref="Parse"/> does.</summary>
    public static bool TryParse(string? text, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out KubernetesVersion? version)
    {
        var match = Pattern().Match(text ?? "");
        version = match.Success
            ? new(
                int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture),
                int.Parse(match.Groups[2].ValueSpan, CultureInfo.InvariantCulture),
                int.Parse(match.Groups[3].ValueSpan, CultureInfo.InvariantCulture),
                match.Groups[4].Value
            )
            : null;
        return match.Success;
    }

    /// <summary>True when this is <paramref name="major"/>.<paramref name="minor"/> or later.</summary>
    public bool IsAtLeast(int major, int minor) => Major > major || (Major == major && Minor >= minor);

    /// <inheritdoc/>
    public int CompareTo(KubernetesVersion? other) => other is null ? 1 : Rank.CompareTo(other.Rank);

    /// <summary>The version with a leading v, as Kubernetes writes it.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"v{Major}.{Minor}.{Patch}{(PreRelease.Length == 0 ? "" : "-")}{PreRelease}");

    /// <summary>True if the first version comes before the second one.</summary>
    public static bool operator <(KubernetesVersion left, KubernetesVersion right) => left.CompareTo(right) < 0;

    /// <summary>True if the first version comes before the second one or is equal.</summary>
    public static bool operator <=(KubernetesVersion left, KubernetesVersion right) => left.CompareTo(right) <= 0;

    /// <summary>True if the first version comes after the second one.</summary>
    public static bool operator >(KubernetesVersion left, KubernetesVersion right) => left.CompareTo(right) > 0;

    /// <summary>True if the first version comes after the second one or is equal.</summary>
    public static bool operator >=(KubernetesVersion left, KubernetesVersion right) => left.CompareTo(right) >= 0;

    [GeneratedRegex(
        @"^v?(\d{1,3})\.(\d{1,4})\.(\d{1,4})(?:-((?:alpha|beta|rc)\.\d{1,4}(?:\.\d{1,4})?))?(?:[-+][0-9A-Za-z.+-]+)?\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Pattern();

    private sealed class KubernetesVersionJsonConverter : JsonConverter<KubernetesVersion>
    {
        public override KubernetesVersion Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            Parse(reader.GetString() ?? "");

        public override void Write(Utf8JsonWriter writer, KubernetesVersion value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.ToString());
    }
}
