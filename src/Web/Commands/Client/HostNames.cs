using System.Text.RegularExpressions;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>Calls hosts by their hostnames, as pages do. The API keeps generated names, because programs can depend on them.</summary>
internal sealed partial class HostNames
{
    private readonly Dictionary<string, string> _shown;

    public HostNames(IReadOnlyList<HostAnswer> hosts)
    {
        // A host chooses its hostname, and must not pass for another one.
        var claims = hosts
            .SelectMany(h => new[] { h.Name, h.Address, h.DisplayName ?? h.Name }, (host, name) => (host.Id, Name: name))
            .ToLookup(c => c.Name, c => c.Id, StringComparer.OrdinalIgnoreCase);
        _shown = hosts
            .Where(h => h.DisplayName is { } name && name != h.Name && claims[name].All(id => id == h.Id))
            .ToDictionary(h => h.Name, h => h.DisplayName!);
    }

    public static async Task<HostNames> ReadAsync(PanelClient api) => new(await api.ListAsync<HostAnswer>("/hosts"));

    public string Show(string text) => Generated().Replace(text, m => _shown.GetValueOrDefault(m.Value, m.Value));

    /// <summary>The API's name of a host that the user has named.</summary>
    public string InApi(string name) => _shown.FirstOrDefault(n => n.Value == name).Key ?? name;

    // The name of a risk, a file or a unit can contain a host's, and must stay as it is.
    [GeneratedRegex(@"--accept '[^']*'|(?<![\w./-])host-[0-9a-fA-F-]+(?!\.?[\w-])", RegexOptions.CultureInvariant)]
    private static partial Regex Generated();
}
