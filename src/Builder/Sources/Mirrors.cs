using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;

namespace ClusterPanel.Builder.Sources;

/// <summary>Replaces the beginnings of upstream's names, such as <c>quay.io/calico</c>. The longest one applies.</summary>
public sealed partial class Mirrors
{
    private const string AllFiles = "files";
    private const string AllImages = "images";
    private static readonly string[] China = [$"{AllFiles}=files.m.daocloud.io", $"{AllImages}=m.daocloud.io"];

    private readonly Dictionary<string, Uri> _targets = new(StringComparer.Ordinal);

    /// <param name="rules">Each is <c>china</c> or <c>FROM=TO</c>. A later one replaces an earlier one for the same beginning.</param>
    /// <param name="field">What an error calls them.</param>
    /// <exception cref="InvalidInputException">A rule is invalid.</exception>
    public Mirrors(IEnumerable<string> rules, string field = "mirror")
    {
        foreach (var rule in rules.SelectMany(r => r == PackageSources.China ? China : [r]))
        {
            var match = RulePattern().Match(rule.Trim());
            var to = match.Groups["to"].Value;
            if (
                !match.Success
                || !Uri.TryCreate(
                    to[0] == '/' || to.Contains("://", StringComparison.Ordinal) ? to : $"https://{to}",
                    UriKind.Absolute,
                    out var uri
                )
                || uri is not { Scheme: "https" or "http" or "file", UserInfo: "", Query: "", Fragment: "" }
            )
            {
                // Without the rule, which may contain a password.
                throw new InvalidInputException(field, BuilderMessages.MirrorInvalid);
            }

            _targets[match.Groups["from"].Value] = uri;
        }
    }

    /// <summary>The mirrors on loopback, each with its port.</summary>
    public IEnumerable<string> LocalServers =>
        _targets.Values.Where(t => t is { IsFile: false, IsLoopback: true }).Select(t => $"{t.IdnHost}:{t.Port}");

    /// <summary>The mirrors that are folders.</summary>
    public IEnumerable<string> Folders => _targets.Values.Where(t => t.IsFile).Select(t => t.LocalPath);

    /// <summary>Where a mirror has the file at this HTTPS URL, or null.</summary>
    internal Uri? FindForFile(string url) => Find(url["https://".Length..], AllFiles);

    internal Uri AddressOf(string url) => FindForFile(url) ?? new Uri(url);

    /// <summary>Where a mirror has a repository such as <c>registry.k8s.io/etcd</c>, or null.</summary>
    internal Uri? FindForRepository(string repository) => Find(repository, AllImages);

    /// <summary>The server or folder of an address, for people.</summary>
    internal static string NameOf(Uri address) => address.IsFile ? Path.GetDirectoryName(address.LocalPath)! : address.Authority;

    private Uri? Find(string name, string all)
    {
        var from = _targets.Keys.Where(k => $"{name}/".StartsWith($"{k}/", StringComparison.Ordinal)).MaxBy(k => k.Length);
        return _targets.TryGetValue(from ?? all, out var target)
            ? new Uri(target.AbsoluteUri.TrimEnd('/') + (from is null ? $"/{name}" : name[from.Length..]))
            : null;
    }

    [GeneratedRegex(
        @"^(?:https://)?(?<from>files|images|[a-z0-9-]+[.:][\w.:-]+(?:/[\w.-]+)*)/?=(?<to>[^.].*)\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex RulePattern();
}
