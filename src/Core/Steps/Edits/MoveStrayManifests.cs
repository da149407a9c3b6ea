using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>Moves files out of the folder of static pods. If kubelet ran a copy of a manifest, that component restarts.</summary>
/// <param name="hasCopies">False if no file describes a component. It only decides which commands are planned.</param>
internal sealed class MoveStrayManifests(bool hasCopies = true) : IStep<IReadOnlyList<string>>
{
    private static readonly BackgroundCommand Move = new("move");

    public string Key => "move-stray-manifests";

    public Message Title => EditMessages.MoveAsideTitle;

    public bool Restarts => true;

    public IReadOnlyList<string> DefaultArguments(PlanInput input) => [];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<string> arguments) =>
        [
            .. hasCopies && target.Role == NodeRole.ControlPlane ? [EtcdCommands.PlanMembers] : Array.Empty<PlannedCommand>(),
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

    public async Task RunAsync(StepContext context)
    {
        var mayRestart = context.HasCommand(EtcdCommands.ReadMembers);
        if (mayRestart)
        {
            // Waits only for the other members, because a copy of a manifest can keep this master's member from working.
            await EtcdCommands.OthersHealthyAsync(context);
        }

        var names = string.Concat(context.Arguments<List<string>>().Select(n => n + "/"));
        await context.RunInBackgroundAsync(Move, Encoding.UTF8.GetBytes(names));
        if (mayRestart)
        {
            await EtcdCommands.HealthyAsync(context);
        }
    }
}
