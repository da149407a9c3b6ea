using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Connects a new master to its own API server. Clients that started while it joined still use the master through which it joined. No other
/// node is concerned, so the next master can join in the meantime.
/// </summary>
internal sealed class UseOwnApiServer : IStep
{
    private static readonly ChangeCommand PointToItself = new("point-here");
    private static readonly ChangeCommand RestartClients = new("restart-kube-proxy");

    public string Key => "own-api-server";

    public Message Title => NodeStepMessages.UseOwnApiServerTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec),
            PointToItself.Plan(
                NodeStepMessages.ResolveToOwnApiServer(input.Spec.ApiServerName),
                $"{HostsFile.Write(ConfigureApiServerName.FinalLines(input.Spec, target))}\n{OtherMasters.Close(input.Spec, target)}"
            ),
            RestartClients.Plan(
                NodeStepMessages.RestartClients,
                KubeadmText.NodeScript(
                    "restart-api-clients",
                    target,
                    ("CHANGE_PODS", HostsFile.InPods(target.Address, input.Spec.ApiServerName))
                )
            ),
            OtherMasters.Plan(input.Spec, target),
        ];

    public async Task RunAsync(StepContext context)
    {
        if ((await context.TryReadAsync(OtherMasters.Check)).Succeeded)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.ChangeAsync(PointToItself);
        if (!(await context.TryReadAsync(OtherMasters.Check)).Succeeded)
        {
            await RestartClientsAsync(context);
        }
    }

    // Older kernels cannot close the connections of programs. A kube-proxy that started while the hosts file changed can still use the old
    // address. While the next master joins, etcd can also be too slow for a request.
    private static async Task RestartClientsAsync(StepContext context)
    {
        for (var round = 1; ; round++)
        {
            await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
            try
            {
                await context.ChangeAsync(RestartClients);
                await context.UntilAsync(OtherMasters.ToEnd(TimeSpan.FromSeconds(30)), OtherMasters.Check);
                return;
            }
            catch (CommandFailedException e) when (round < 3 && e.Kind == FailureKind.Permanent)
            {
                await context.SayAsync(NodeStepMessages.KubeProxyRestartedAgain(e.LastLines is [var reason, ..] ? reason : e.Message));
            }
        }
    }
}
