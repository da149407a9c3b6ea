using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Starts a pod as owners do: a controller makes it, and the scheduler places it. Static pods need neither.</summary>
internal sealed class TestScheduling : IStep
{
    // The exit code of schedule-test-pod.sh.
    private const int HasNotStarted = 10;

    private static readonly ChangeCommand Schedule = new("schedule");

    public string Key => "test-scheduling";

    public Message Title => TrialMessages.SchedulingTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Schedule.Plan(TrialMessages.Schedule, ShellScript.Text("schedule-test-pod", ("KUBECTL", KubeadmText.Kubectl)), minutes: 5)];

    public async Task RunAsync(StepContext context)
    {
        try
        {
            await context.ChangeAsync(Schedule);
        }
        catch (CommandFailedException e) when (e is { ExitCode: HasNotStarted, LastLines: [.., var last] })
        {
            context.Remark(
                last.Split(' ', 2) switch
                {
                    ["refused", var words] => TrialMessages.JobRefused(words),
                    ["unplaced", var words] => TrialMessages.NoNodeFits(words),
                    ["unstarted", var node] => throw Failed(TrialMessages.PlacedPodWaits(node)),
                    ["unscheduled"] => throw Failed(TrialMessages.PodNotScheduled),
                    _ => throw Failed(TrialMessages.PodNotCreated),
                }
            );
        }

        TestFailedException Failed(Message why) => new(context.Target.HostName, why);
    }
}
