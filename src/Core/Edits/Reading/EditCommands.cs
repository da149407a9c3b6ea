using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Edits;

/// <summary>The commands that find edits by hand, for monitoring, planners and steps.</summary>
internal static class EditCommands
{
    public static readonly ReadCommand Files = new("files");
    public static readonly ReadCommand Objects = new("objects");
    public static readonly ReadCommand Render = new("render");

    private const int MaxSections = 200;

    /// <summary>Runs one of them on a host, with a text on standard input.</summary>
    public delegate Task<CommandResult> Runner(ReadCommand command, string input);

    public static IReadOnlyList<PlannedCommand> Plan(ClusterSpec spec, ClusterMember node) =>
        [
            Files.Plan(EditMessages.ReadHost, ShellScript.Text("read-node-files", ("KUBECTL", KubeadmText.Kubectl)), minutes: 0.5),
            Objects
                .Plan(EditMessages.ReadObjects, ShellScript.Text("read-kubeadm-objects", ("KUBECTL", KubeadmText.Kubectl)))
                .OnAnyMaster(),
            PlanRender(Render, spec, node),
        ];

    public static PlannedCommand PlanRender(ReadCommand command, ClusterSpec spec, ClusterMember node) =>
        command.Plan(
            EditMessages.Render,
            ShellScript.Text(
                "render-settings",
                ("PATCHES", KubeadmPatches.Write(spec, node, "patches") + KubeadmPatches.Function(spec, node)),
                ("IS_MASTER", node.Role == NodeRole.ControlPlane ? "yes" : "")
            )
        );

    /// <summary>Parses the lines of <c>section-function.sh</c>.</summary>
    public static ILookup<string, string> Sections(string output) =>
        HostAnswer
            .List(EditMessages.Answer, output.Split('\n', StringSplitOptions.RemoveEmptyEntries), MaxSections)
            .Select(line => line.Split(' ', 2))
            .ToLookup(words => words[0], words => Encoding.UTF8.GetString(Convert.FromBase64String(words[1])));

    /// <summary>The last error of a command. Its output can have secrets.</summary>
    public static string Error(CommandResult result) => (result with { Output = "" }).LastLine;
}
