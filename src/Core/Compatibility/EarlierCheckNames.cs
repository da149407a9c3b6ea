using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Compatibility;

/// <summary>Clients of earlier versions name preflight checks and their warnings by English texts.</summary>
public static class EarlierCheckNames
{
    /// <summary>The key of the check with this title. Any other name stays as it is.</summary>
    public static string KeyOf(string name, IEnumerable<Check> checks) => checks.FirstOrDefault(c => c.Title.English == name)?.Key ?? name;

    internal static string Warning(string host, Finding found) => $"{found.Check.Title.English} of {host}: {found.Fix?.English}";
}
