using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Runtime;

/// <summary>Parts of the scripts of both runtimes, from settings that <see cref="RegistryRules"/> has accepted.</summary>
internal static class RegistryText
{
    /// <summary>The mirrors without duplicates, because TOML allows no table twice.</summary>
    public static IEnumerable<Uri> MirrorUrls(this Registry registry) =>
        registry
            .Mirrors.Select(m => new Uri(m.TrimEnd('/')))
            .Select(m => m.Segments[^1] == "v2" ? new Uri(m.AbsoluteUri[..^"/v2".Length]) : m)
            .Distinct();

    /// <summary>A list of TOML or JSON.</summary>
    public static string List(IEnumerable<string> urls) => $"[{string.Join(',', urls.Select(u => $"\"{u}\""))}]";

    /// <summary>Calls of a shell function, or a command that does nothing.</summary>
    public static string Calls(string function, IEnumerable<(string Name, string Text)> calls) =>
        string.Join('\n', calls.Select(c => $"{function} {ShellText.Quote(c.Name)} {ShellText.Quote(c.Text)}").DefaultIfEmpty(":"));

    public static string PutCertificates(IEnumerable<Registry> registries, Func<Registry, string> file) =>
        Calls("put", registries.Where(r => r.Ca is not null).Select(r => (file(r), RegistryRules.Certificates(r.Ca!))));
}
