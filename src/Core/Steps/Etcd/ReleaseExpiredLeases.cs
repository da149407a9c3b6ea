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
public sealed class ReleaseExpiredLeases : IStep
{
    /// <inheritdoc/>
    public string Key => "expired-leases";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.ReleaseExpiredLeasesTitle;

    /// <summary>
    /// True if the step is needed. Before 1.20, leaders also hold an Endpoints object. Since 1.29, etcd's new members are learners.
    /// </summary>
    public static bool IsNeeded(KubernetesVersion version) => version.IsAtLeast(1, 20) && !version.IsAtLeast(1, 29);

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            PlannedCommand.Read("expiring", NodeStepMessages.CheckLeasesOfLeaders, Script("expiring-leases")) with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change("release", NodeStepMessages.ReleaseExpiredLeases, Script("release-expired-leases")) with
            {
                OnControlPlane = true,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var first = await context.HealthyControlPlaneAsync(cancellationToken);
        await context.UntilAsync(
            new Wait(NodeStepMessages.LeasesOfLeaders, TimeSpan.FromMinutes(10), NodeStepMessages.LeaderHasExited),
            "expiring",
            cancellationToken,
            first
        );
        await context.ChangeAsync("release", cancellationToken, first);
    }

    private static string Script(string name) => ShellScript.Text(name, ("KUBECTL", KubeadmText.Kubectl));
}
