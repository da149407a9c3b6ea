using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Stops a master's control plane, also through reboots, and moves etcd's data to its argument, with the date appended.</summary>
internal sealed class StopForRestore : IStep<string>
{
    private static readonly CheckCommand IsStopped = new("stopped", expected: "");
    private static readonly BackgroundCommand Stop = new("stop");

    public string Key => "stop-for-restore";

    public Message Title => RestoreStepMessages.StopForRestoreTitle;

    public bool Restarts => true;

    public string DefaultArguments(PlanInput input) => "/var/lib/etcd/before-restore";

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string arguments) =>
        [
            IsStopped.Plan(RestoreStepMessages.CheckStopped, ShellScript.Text("check-stopped")),
            Stop.Plan(
                RestoreStepMessages.StopControlPlane(arguments),
                KeptEtcdData.Script("stop-for-restore", input.Spec, arguments),
                minutes: 20
            ),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsStopped, Stop);
}
