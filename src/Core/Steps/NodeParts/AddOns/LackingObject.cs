using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>An object of an add-on's manifest that a repair brings back. Its owner may have removed it, so the plan names it.</summary>
/// <param name="AddOn">Name of the add-on.</param>
/// <param name="Exists">True for a role or binding that only lacks rules or subjects.</param>
/// <param name="Name">Its kind and name, such as <c>Service shop/web</c>.</param>
internal sealed record LackingObject(string AddOn, bool Exists, string Name)
{
    private const int MaxObjects = 1000;
    private const int MaxLength = 600;

    /// <summary>The arguments of <c>lacking-objects-functions.sh</c>.</summary>
    public static (string, object)[] Arguments(ClusterSpec spec) =>
        [("KUBECTL", KubeadmText.Kubectl), ("DRY_RUN", spec.Version.IsAtLeast(1, 18) ? "--dry-run=client" : "--dry-run")];

    /// <summary>The script that finds them on a master.</summary>
    public static string Script(ClusterSpec spec, IEnumerable<string> addOns) =>
        ShellScript.Text("find-lacking-objects", [.. Arguments(spec), ("NAMES", string.Join(' ', addOns))]);

    /// <exception cref="FormatException">A value is impossible.</exception>
    public static IReadOnlyList<LackingObject> Parse(string output) =>
        HostAnswer.List(
            NodePartMessages.AddOns,
            from line in HostAnswer.Lines(output)["lacks"]
            let words = HostAnswer.Text(NodePartMessages.AddOns, line, MaxLength).Split(' ', 3)
            where words is [_, "create" or "grant", _]
            select new LackingObject(words[0], words[1] == "grant", words[2]),
            MaxObjects
        );

    /// <summary>The sentences of a plan that name these objects.</summary>
    public static IEnumerable<Message> Announce(IEnumerable<LackingObject> objects) =>
        objects
            .Distinct()
            .GroupBy(o => (o.AddOn, o.Exists), o => o.Name)
            .Select(same =>
                same.Key.Exists ? NodePartMessages.GrantsAgain(same.Key.AddOn, same) : NodePartMessages.CreatesAgain(same.Key.AddOn, same)
            );

    /// <summary>The line by which <c>restore-add-on.sh</c> knows it.</summary>
    public string ToLine() => $"{AddOn} {(Exists ? "grant" : "create")} {Name}";
}
