using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Shortens the time without controller manager and scheduler after the second master has joined. etcd had no quorum until its second
/// member started, so both could not renew their Leases and have exited. New candidates do not trust the time in a Lease, and would watch
/// it for its whole duration. The first master's clock wrote that time, so it can tell that the Lease has expired.
/// </summary>
internal sealed class ReleaseExpiredLeases : IStep
{
    private static readonly ReadCommand CheckLeases = new("expiring");
    private static readonly ChangeCommand Release = new("release");

    public string Key => "expired-leases";

    public Message Title => EtcdStepMessages.ReleaseExpiredLeasesTitle;

    /// <summary>
    /// True if the step is needed. Before 1.20, leaders also hold an Endpoints object. Since 1.29, etcd's new members are learners.
    /// </summary>
    public static bool IsNeeded(KubernetesVersion version) => version.IsAtLeast(1, 20) && !version.IsAtLeast(1, 29);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            CheckLeases.Plan(NodeStepMessages.CheckLeasesOfLeaders, Script("expiring-leases")).OnAnyMaster(),
            Release.Plan(NodeStepMessages.ReleaseExpiredLeases, Script("release-expired-leases")).OnAnyMaster(),
        ];

    public async Task RunAsync(StepContext context)
    {
        var first = await context.HealthyControlPlaneAsync();
        await context.UntilAsync(
            new Wait(NodeStepMessages.LeasesOfLeaders, TimeSpan.FromMinutes(10), NodeStepMessages.LeaderHasExited),
            CheckLeases,
            first
        );
        await context.ChangeAsync(Release, first);
    }

    private static string Script(string name) => ShellScript.Text(name, ("KUBECTL", KubeadmText.Kubectl));
}
