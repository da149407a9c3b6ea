using System.CommandLine;
using ClusterPanel.Core;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>Lets commands call hosts as pages do.</summary>
internal static class HostNames
{
    /// <summary>The words of an option that names hosts, with the inventory's name for each name that pages show.</summary>
    public static string[] List(ParseResult line, Option<string[]> option) =>
        [.. Flags.List(line, option).Select(Terminal.Hosts.InInventory)];

    public static async Task<ShownNames> ReadAsync(PanelClient api)
    {
        var (hosts, clusters) = (api.ListAsync<HostAnswer>("/hosts"), api.ClustersAsync());
        await Task.WhenAll(hosts, clusters);
        var nodes = (await clusters).SelectMany(c => c.Members).ToLookup(m => m.HostId, m => m.NodeName);
        return new(
            [.. (await hosts).Select(h => (h.Name, h.Address, nodes[h.Id].FirstOrDefault() ?? h.DisplayName ?? h.Name))],
            (await clusters).Select(c => c.Name)
        );
    }
}
