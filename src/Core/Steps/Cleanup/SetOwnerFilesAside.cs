using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Saves the owner's files on a host that is cleaned only to join again, for <see cref="PutOwnerFilesBack"/>.</summary>
internal sealed class SetOwnerFilesAside : IStep
{
    /// <summary>Beside the panel's own folder, which cleaning deletes.</summary>
    public const string Folder = HostDirectories.Root + "-owner-files";

    private static readonly ChangeCommand Copy = new("copy");

    public string Key => "set-owner-files-aside";

    public Message Title => HostStepMessages.SetOwnerFilesAsideTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.RebuildNode ? StepPhase.Remove : null;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        // Cleaning also deletes files in other folders, if an earlier restore has written them.
        var needed = target.Role == NodeRole.ControlPlane ? ComponentPaths.NeededWithVolumes(input.Spec, input.Spec.Version, target) : [];
        var paths = string.Join(' ', needed.DefaultIfEmpty("").Select(ShellText.Quote));
        return
        [
            Copy.Plan(
                HostStepMessages.SetOwnerFilesAside(Folder),
                ShellScript.Text("set-owner-files-aside", ("ASIDE", Folder), ("PATHS", paths)),
                minutes: 10
            ),
        ];
    }

    public Task RunAsync(StepContext context) => context.ChangeAsync(Copy);
}
