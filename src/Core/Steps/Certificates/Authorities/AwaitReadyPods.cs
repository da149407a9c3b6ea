using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Keeps the next node waiting while this one's pods are out of their Services. A kubelet that has restarted reports each pod with a
/// readiness probe as not Ready, until that probe has run again.
/// </summary>
internal sealed class AwaitReadyPods : IStep
{
    private static readonly ReadCommand ReadUnready = new("unready");

    // kubelet's first report can come seconds after its port has opened. Until then, the pods still look Ready.
    private static readonly TimeSpan Least = TimeSpan.FromSeconds(15);

    // An owner's pod that is broken anyway must not stop the deployment.
    private static readonly TimeSpan Most = TimeSpan.FromSeconds(90);

    public string Key => "await-ready-pods";

    public Message Title => AuthorityMessages.AwaitPodsTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var script = ShellScript.Text("unready-pods", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName));
        return [ApiReady.Plan(input.Spec).OnAnyMaster(), ReadUnready.Plan(AuthorityMessages.ReadUnreadyPods, script).OnAnyMaster()];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        var start = context.Time.GetTimestamp();
        var wait = new Wait(AuthorityMessages.ReadyPods, TimeSpan.FromMinutes(5), AuthorityMessages.KubeletProbes);
        await context.UntilAsync(wait, async () =>
        {
            var elapsed = context.Time.GetElapsedTime(start);
            if (elapsed < Least)
            {
                return AuthorityMessages.KubeletProbes;
            }

            var result = await context.TryReadAsync(ReadUnready, master);
            if (!result.Succeeded)
            {
                return result.LastLine;
            }

            if (string.IsNullOrWhiteSpace(result.Output))
            {
                return null;
            }

            var unready = AuthorityMessages.PodIsNotReady(result.LastLine);
            if (elapsed < Most)
            {
                return unready;
            }

            await context.SayAsync(unready);
            return null;
        });
    }
}
