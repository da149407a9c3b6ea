using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>What the output of "helm template" can contain that harms a cluster if kubectl applies it.</summary>
internal sealed partial class RenderedChart
{
    private const int MaxHooks = 10;

    private readonly SortedSet<string> _hooks = new(StringComparer.Ordinal);
    private bool _hasPrivateKey;

    public void Read(string line)
    {
        _hooks.UnionWith(HookPattern().Match(line).Groups[1].Captures.Select(c => c.Value).Take(MaxHooks - _hooks.Count));
        _hasPrivateKey |=
            KeyPattern().IsMatch(line)
            || EncodedPemPattern()
                .Matches(line)
                .Any(m => KeyPattern().IsMatch(Encoding.ASCII.GetString(Convert.FromBase64String(m.Value))));
    }

    public IEnumerable<Message> Notes(string file) =>
        [
            .. _hooks.Count > 0 ? [PackageFileMessages.ManifestHasHooks(file, _hooks)] : Array.Empty<Message>(),
            .. _hasPrivateKey ? [PackageFileMessages.ManifestHasKey(file)] : Array.Empty<Message>(),
        ];

    [GeneratedRegex("""(?:^ *|[{,] *)["']?helm\.sh/hook["']?: *["']?(?:([a-z-]{1,30}),? *)+""")]
    private static partial Regex HookPattern();

    // The text of a PEM file, not a CRD's description of one.
    [GeneratedRegex(@"^[\s""']*-----BEGIN [A-Z ]{0,12}PRIVATE KEY-----")]
    private static partial Regex KeyPattern();

    // The first 39 characters of a PEM file in a Secret.
    [GeneratedRegex("LS0tLS1CRUdJTi[A-Za-z0-9+/]{38}")]
    private static partial Regex EncodedPemPattern();
}
