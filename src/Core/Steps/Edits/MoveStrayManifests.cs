using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>Moves files out of the folder of static pods. If kubelet ran a copy of a manifest, that component restarts.</summary>
internal sealed class MoveStrayManifests : IStep<IReadOnlyList<string>>
{
    private static readonly BackgroundCommand Move = new("move");

    public string Key => "move-stray-manifests";

    public Message Title => EditMessages.MoveAsideTitle;

    public IReadOnlyList<string> DefaultArguments(PlanInput input) => [];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<string> arguments) =>
        [
            Move.Plan(
                EditMessages.MoveAside,
                ShellScript.Text(
                    "move-stray-manifests",
                    ("ADDRESS", target.Address),
                    ("PORT", input.Spec.ApiServerPort),
                    ("IS_MASTER", target.Role == NodeRole.ControlPlane ? "yes" : "")
                ),
                minutes: 10,
                input: EditMessages.FileNames
            ),
        ];

    public Task RunAsync(StepContext context) =>
        context.RunInBackgroundAsync(Move, Encoding.UTF8.GetBytes(string.Concat(context.Arguments<List<string>>().Select(n => n + "/"))));
}
