using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>An inventory of Ansible or Kubespray in INI.</summary>
internal static partial class AnsibleIni
{
    /// <summary>True for a line that no other list has.</summary>
    public static bool IsTypical(string line) =>
        SectionPattern().IsMatch(line.Trim())
        || HostPattern().Match(line.Trim()).Groups["key"].Captures.Any(k => k.Value.StartsWith("ansible_", StringComparison.Ordinal));

    public static void Read(string[] lines, HostListTable table)
    {
        var (groups, group, kind) = (new HostGroups(), HostGroups.All, "");
        foreach (var (number, line) in lines.Select((l, i) => (i + 1, l.Trim())).Where(l => l.Item2 is [not ('#' or ';'), ..]))
        {
            if (SectionPattern().Match(line) is { Success: true } section)
            {
                (group, kind) = (section.Groups["group"].Value, section.Groups["kind"].Value);
            }
            else if (kind == "children")
            {
                groups.AddChild(number, group, line.Split('#')[0].Trim());
            }
            else if (kind == "vars")
            {
                var match = VariablePattern().Match(line);
                var (name, variable) = (match.Groups["key"].Value, Variables(number, match));
                groups.AddVariables(group, HostVariables.FromAnsible(variable));
                table.AddIfNetwork(number, name, variable(name));
            }
            else
            {
                var host = HostPattern().Match(line);
                groups.AddHosts(number, group, host.Groups["host"].Value, HostVariables.FromAnsible(Variables(number, host)));
            }
        }

        groups.Write(table);
    }

    private static Func<string, string?> Variables(int line, Match match) =>
        match.Success
            ? name =>
                match
                    .Groups["key"]
                    .Captures.Zip(match.Groups["value"].Captures)
                    .Where(v => v.First.Value.Equals(name, StringComparison.OrdinalIgnoreCase))
                    .Select(v => v.Second.Value.Trim(' ', '\t', '"', '\'', '“', '”', '„', '‘', '’'))
                    .LastOrDefault(v => v.Length > 0)
            : throw HostListTable.Refusal(line, ImportMessages.VariableExpected);

    [GeneratedRegex(@"^\[(?<group>(?![0-9.]+\])[\w.-]+)(?::(?<kind>vars|children|hosts))?\]\s*(?:[#;].*)?$", RegexOptions.CultureInvariant)]
    private static partial Regex SectionPattern();

    // Values are quoted as in a shell.
    [GeneratedRegex(
        @"^(?<host>[^\s=#]+)(?>\s+(?<key>[\w.-]+)=(?<value>(?:""(?:[^""\\]|\\.)*""|'[^']*'|\\.|[^\s""'\\])*))*\s*(?:[#;].*)?$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex HostPattern();

    [GeneratedRegex(@"^(?<key>[\w.-]+)\s*=(?<value>[^#]*)", RegexOptions.CultureInvariant)]
    private static partial Regex VariablePattern();
}
