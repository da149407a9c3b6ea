using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>
/// The add-ons of a package. They are searched as text, because pods are also described in ConfigMaps and custom resources.
/// </summary>
internal sealed partial class AddOnFiles
{
    public const string Folder = "addons/";

    private const int Most = 100;
    private const int LongestMiB = 16;

    private readonly SortedDictionary<string, Found> _found = new(StringComparer.Ordinal);
    private string? _ignored;

    public void Read(string file, Stream data, long length)
    {
        if (NamePattern().Match(file) is not { Success: true } name || length > LongestMiB << 20 || _found.Count == Most)
        {
            _ignored = file;
            return;
        }

        var (images, policies) = (new HashSet<string>(), new HashSet<string>());
        var (chart, isGateway) = (new RenderedChart(), false);
        var redirects = false;
        var hasMetrics = false;
        using var reader = new StreamReader(data, leaveOpen: true);
        while (reader.ReadLine() is { } line)
        {
            chart.Read(line);
            isGateway |= line.AsSpan().TrimStart().StartsWith(AddOn.GatewayLabel + ":", StringComparison.Ordinal);
            redirects |= line.AsSpan().TrimStart().StartsWith(AddOn.RedirectLabel + ":", StringComparison.Ordinal);
            hasMetrics |= line.Contains($"$({AddOn.MetricsVariable})", StringComparison.Ordinal);
            foreach (var field in FieldPattern().Matches(line.AsSpan().TrimStart() is ['#', ..] ? "" : line).Take(Most))
            {
                (field.Groups["policy"].Success ? policies : images).Add(field.Groups["value"].Value);
            }
        }

        List<string> full = [.. images.Select(ImageName.Full).Distinct().Take(Most)];
        var pulls = policies.Count == 0 ? full.Exists(i => i.EndsWith(":latest", StringComparison.Ordinal)) : policies.Contains("Always");
        var addOn = new AddOn(name.Groups[1].Value, full)
        {
            IsGateway = isGateway,
            RedirectsHttp = redirects,
            HasMetrics = isGateway && hasMetrics,
        };
        _found[addOn.Name] = new(addOn, pulls, [.. chart.Notes(file)]);
    }

    public IReadOnlyList<AddOn> In(IReadOnlyList<string> images) =>
        [.. _found.Values.Select(f => f.AddOn with { Images = [.. f.AddOn.Images.Intersect(images)] })];

    public IEnumerable<Message> Notes(IReadOnlyList<string> images)
    {
        if (_ignored is not null)
        {
            yield return PackageFileMessages.AddOnIgnored(_ignored, Most, LongestMiB);
        }

        foreach (var (addOn, pulls, warnings) in _found.Values)
        {
            foreach (var warning in warnings)
            {
                yield return warning;
            }

            if (addOn.Images.Except(images).ToList() is { Count: > 0 } missing)
            {
                yield return PackageFileMessages.AddOnLacksImages(addOn.Name, missing);
            }
            else if (pulls)
            {
                yield return PackageFileMessages.AddOnNeedsRegistry(addOn.Name);
            }
        }
    }

    [GeneratedRegex(@"^addons/([A-Za-z0-9][A-Za-z0-9._+-]{0,63})\.yaml\z")]
    private static partial Regex NamePattern();

    [GeneratedRegex("""(?:^[ -]*|[{,] *)"?image(?<policy>PullPolicy)?"?: *["']?(?<value>\w[\w./:@-]{0,511})""", RegexOptions.ECMAScript)]
    private static partial Regex FieldPattern();

    private sealed record Found(AddOn AddOn, bool Pulls, List<Message> Warnings);
}
