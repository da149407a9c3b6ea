using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Hosts;

/// <summary>Turns another installer's file into a host list. Only known fields get there, so its passwords do not.</summary>
internal static partial class InstallerFile
{
    /// <summary>The list, or null if the lines are no such file.</summary>
    /// <exception cref="InvalidInputException">Field "list": the file is invalid.</exception>
    public static HostListTable? Read(string[] document)
    {
        var text = PastedYaml.Clean(string.Join('\n', DocumentText.Unfenced(document, _ => false)));
        string[] lines = [.. text.Split('\n').Select(l => l.TrimEnd())];

        // Documents indent the whole file.
        var content = lines.Where(l => l.TrimStart() is [not '#', ..]).ToList();
        var indent = content.Select(Indent).DefaultIfEmpty().Min();
        var outline = string.Join('\n', content.Select(l => l[indent..]));
        var table = new HostListTable();
        if (YamlPattern().IsMatch(outline) || (SealosListPattern().IsMatch(outline) && SealosKeyPattern().IsMatch(outline)))
        {
            ReadYaml(string.Join('\n', lines.Select(l => l[Math.Min(indent, Indent(l))..])), table);
        }
        else if (content.Any(AnsibleIni.IsTypical))
        {
            AnsibleIni.Read(lines, table);
        }
        else
        {
            return null;
        }

        return table.HasHosts ? table : throw new InvalidInputException("list", ImportMessages.NoHosts);
    }

    private static int Indent(string line) => line.Length - line.AsSpan().TrimStart(' ').Length;

    private static void ReadYaml(string text, HostListTable table)
    {
        try
        {
            foreach (var root in YamlInput.Read(text))
            {
                ReaderOf(root)?.Invoke(root, table);
            }
        }
        catch (YamlInputException e)
        {
            throw HostListTable.Refusal(e.Line, e.Reason);
        }
    }

    private static Action<YamlNode, HostListTable>? ReaderOf(YamlNode root) =>
        root.Text("apiVersion")?.Split('/')[0] switch
        {
            "apps.sealos.io" => SealosFile.ReadClusterfile,
            "k0sctl.k0sproject.io" or "k0s.k0sproject.io" => K0sctlFile.Read,
            "kubekey.kubesphere.io" => root.At("spec.hosts") is YamlMappingNode ? KubeKeyFile.ReadInventory : KubeKeyFile.ReadCluster,
            "kubeadm.k8s.io" or null when root.Text("kind") == "ClusterConfiguration" => SealosFile.ReadKubeadm,
            null when (root.At("masters") ?? root.At("nodes")) is not (null or YamlMappingNode) => SealosFile.ReadConfig,
            null => AnsibleYaml.Read,
            _ => null,
        };

    // A file is recognized before it is parsed. Otherwise, one with a typing error would be read line by line.
    [GeneratedRegex(
        @"^[ \t{]*""?apiVersion""?:|^[^\n]*:(?: +[#&{].*)?\n[ \t]+""?(?:hosts|children|vars)""?:|(?:^|\{)[ \t]*""?ansible_\w+""?:",
        RegexOptions.Multiline | RegexOptions.NonBacktracking
    )]
    private static partial Regex YamlPattern();

    [GeneratedRegex(
        @"^(?:masters|nodes): *(?:[\[&]|(?:#.*)?\n[ \t]*- +\S+(?: +#.*)?$)",
        RegexOptions.Multiline | RegexOptions.NonBacktracking
    )]
    private static partial Regex SealosListPattern();

    // Without any of these, "masters:" is the heading of a list with bullets.
    [GeneratedRegex(
        @"^(?:user|passwd|privatekey|podcidr|svccidr|pkgurl|vip|version):|^(?:masters|nodes): *[\[&]",
        RegexOptions.Multiline | RegexOptions.NonBacktracking
    )]
    private static partial Regex SealosKeyPattern();
}
