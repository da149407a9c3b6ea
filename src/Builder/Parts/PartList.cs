using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Builder.Parts;

/// <summary>The parts of a package: its <c>manifest.json</c>.</summary>
public sealed partial record PartList(KubernetesVersion Kubernetes, string Architecture, IReadOnlyList<Part> Parts)
{
    private const int CurrentFormat = 1;
    private static readonly PartKind[] Once = [PartKind.Crictl, PartKind.Containerd, PartKind.Runc, PartKind.CniPlugins];

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false) },
    };

    [JsonPropertyOrder(-1)]
    public int Format { get; init; } = CurrentFormat;

    /// <summary>A sentence for each default add-on that the sources lack.</summary>
    [JsonIgnore]
    public IReadOnlyList<Message> LeftOut { get; init; } = [];

    /// <summary>Every URL and image that a build needs, by upstream's names.</summary>
    public IEnumerable<string> Needs() =>
        Parts
            .Where(p => p.IsDownload || p.Kind == PartKind.Image)
            .SelectMany(p => new[] { p.Source, p.ChecksumUrl })
            .OfType<string>()
            .Concat(LookedUp().Select(Upstream.Tags))
            .Prepend(Upstream.Constants(Kubernetes))
            .Prepend(Upstream.NewestPatch(Kubernetes.Minor));

    /// <summary>What a build says if it has left out an add-on, or could not look for newer patches. Null otherwise.</summary>
    public Message? Warning()
    {
        var unasked = Parts.Where(p => p.Patch == PatchOrigin.Unchecked).Select(p => $"{p.Name} {p.Version}").ToList();
        var sentences = unasked.Count > 0 ? [.. LeftOut, BuilderMessages.PatchesUnchecked(unasked)] : LeftOut;
        return sentences.Count > 0 ? Message.Join("\n", sentences) : null;
    }

    /// <summary>The versions of Kubernetes and of the parts with a line, by name.</summary>
    public IEnumerable<(string Name, string Version)> Versions() =>
        Parts
            .Where(p => p.IsDownload && p.Kind != PartKind.Program)
            .Select(p => (p.Name, p.Version))
            .Prepend(("Kubernetes", Kubernetes.ToString()[1..]));

    /// <summary>Reads the list of an earlier build. The owner's own files are in the cache, or in <paramref name="folder"/>.</summary>
    /// <exception cref="InvalidInputException">The text is no such list.</exception>
    public static PartList Parse(string json, string folder, string field = "from")
    {
        PartList? list;
        try
        {
            list = JsonSerializer.Deserialize<PartList>(json, Json);
        }
        catch (Exception e) when (e is JsonException or FormatException or ArgumentException)
        {
            throw Invalid(e is JsonException { LineNumber: { } line } ? BuilderMessages.Line(line + 1) : "\"kubernetes\"");
        }

        return list switch
        {
            not { Format: CurrentFormat } => throw Invalid("\"format\""),
            not { Architecture: "amd64" or "arm64" } => throw Invalid("\"architecture\""),
            _ when list.Parts.ToList().FindIndex(p => !IsValid(p)) is >= 0 and var index => throw Invalid(BuilderMessages.Part(index + 1)),
            _ when Once.Any(k => list.Parts.Count(p => p.Kind == k) != 1) => throw Invalid("\"parts\""),
            _ => list.WithOwnFilesIn(folder),
        };

        InvalidInputException Invalid(Message where) => new(field, BuilderMessages.PartListInvalid(where));
    }

    // The folders of the computer that built it concern nobody else.
    internal string ToJson() => JsonSerializer.Serialize(WithOwnFilesIn(""), Json) + "\n";

    public static bool IsFileName(string name) => FileNamePattern().IsMatch(name);

    private IEnumerable<PartLine> LookedUp()
    {
        var names = Parts.Where(p => p.Patch is not null).Select(p => p.Name).ToList();
        return PartLine.For(Kubernetes.Minor).Values.Where(line => names.Contains(Upstream.PartOf(line)));
    }

    private PartList WithOwnFilesIn(string folder) =>
        this with
        {
            Parts =
            [
                .. Parts.Select(p =>
                    p.IsDownload || p.Kind == PartKind.Image ? p : p with { Source = Path.Combine(folder, Path.GetFileName(p.Source)) }
                ),
            ],
        };

    private static bool IsValid(Part? part) =>
        part is not null
        && Cache.IsSha256(part.Sha256)
        && !part.Source.Any(char.IsControl)
        && (!part.IsDownload || Uri.IsWellFormedUriString(part.Source, UriKind.Absolute))
        && (
            part.Kind == PartKind.Image
                ? ImageReference.Parse(part.Name)?.Name == part.Name && ImageReference.Parse(part.Source) is not null
                : IsFileName(part.Name)
        );

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9._+-]{0,63}\z", RegexOptions.CultureInvariant)]
    private static partial Regex FileNamePattern();
}
