using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Edits;

/// <summary>What a node has of the files that kubeadm writes.</summary>
/// <param name="Result">The result of <see cref="EditCommands.Files"/>.</param>
/// <param name="Kubeadms">The installed kubeadm, and those of an upgrade that has begun.</param>
internal sealed partial record NodeFiles(
    ClusterMember Node,
    CommandResult Result,
    ILookup<string, string> Sections,
    IReadOnlyList<(KubernetesVersion Version, string Path)> Kubeadms
)
{
    public KubernetesVersion Version => Kubeadms[0].Version;

    /// <summary>The repository of the cluster's images, or null if that is unknown. No spec has it.</summary>
    public string? Repository { get; init; }

    /// <summary>The input of <see cref="EditCommands.Objects"/>.</summary>
    public string KubeletMaps => string.Join(' ', Kubeadms.Select(k => "configmap/" + SettingsMap.Kubelet.NameIn(k.Version)).Distinct());

    /// <summary>Null if the host has not joined.</summary>
    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static NodeFiles? Parse(ClusterMember node, CommandResult result) =>
        HostAnswer.Read(node.HostName, EditMessages.Answer, result.Output, output =>
        {
            if (!output.StartsWith(KubeadmPatches.Kubelet, StringComparison.Ordinal))
            {
                return null;
            }

            var sections = EditCommands.Sections(output);
            var all = sections["kubeadm"]
                .Select(k => k.Split(' '))
                .Select(k => (Version: KubernetesVersion.Parse(k[0]), Path: k[1]))
                .ToList();
            var newer = all.Where(k => k.Version > all[0].Version && k.Version.Minor <= all[0].Version.Minor + 1);
            return new NodeFiles(node, result, sections, [all[0], .. newer.OrderBy(k => k.Version).Take(3)]);
        });

    /// <summary>The files of the settings that have other content here.</summary>
    /// <param name="checksums">The SHA-256 of each path's content in the settings.</param>
    public IEnumerable<Difference> OtherContent(IReadOnlyDictionary<string, string> checksums) =>
        from line in Sections[Difference.File]
        let words = line.Trim().Split("  ")
        let expected = checksums.GetValueOrDefault(words[^1], words[0])
        where expected != words[0]
        select new Difference(Difference.File, [words[^1]], ConfigurationNode.Text(expected), ConfigurationNode.Text(words[0]), Node);

    /// <summary>A copy of these files with the repository from the output of <see cref="EditCommands.Objects"/>.</summary>
    public NodeFiles WithRepositoryOf(string? objects) =>
        RepositoryField().Match(objects ?? "") is { Success: true } match ? this with { Repository = match.Groups[1].Value } : this;

    [GeneratedRegex("""^ {6}imageRepository: "?([a-z0-9.:/_-]{1,200})""", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex RepositoryField();
}
