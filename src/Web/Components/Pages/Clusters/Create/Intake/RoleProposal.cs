using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>Which hosts of a new cluster the wizard proposes as masters.</summary>
internal static partial class RoleProposal
{
    /// <summary>The hosts that are named like masters. Otherwise the first three, or one of fewer, because two tolerate no loss.</summary>
    public static IReadOnlyList<Host> Masters(IReadOnlyList<Host> hosts) =>
        hosts.Where(h => MasterName().IsMatch(h.Name)).ToList() is [_, ..] named ? named : [.. hosts.Take(hosts.Count >= 3 ? 3 : 1)];

    [GeneratedRegex("^([^.]*[^a-z.])?(master|control(plane)?|cp)(?![a-z])", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex MasterName();
}
