using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Connects a new master to its own API server. Clients that started while it joined still use the master through which it joined. No other
/// node is concerned, so the next master can join in the meantime.
/// </summary>
public sealed class UseOwnApiServer : IStep
{
    /// <inheritdoc/>
    public string Key => "own-api-server";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.UseOwnApiServerTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            PlannedCommand.Change(
                "point-here",
                NodeStepMessages.ResolveToOwnApiServer(input.Spec.ApiServerName),
                $"{HostsFile.Write(ConfigureApiServerName.FinalLines(input.Spec, target))}\n{OtherMasters.Close(input.Spec, target)}"
            ),
            PlannedCommand.Change(
                "restart-kube-proxy",
                NodeStepMessages.RestartClients,
                ShellScript.Text(
                    "restart-api-clients",
                    ("CHANGE_PODS", HostsFile.InPods(target.Address, input.Spec.ApiServerName)),
                    ("KUBECTL", KubeadmText.Kubectl),
                    ("NODE", target.NodeName)
                )
            ),
            OtherMasters.Command(input.Spec, target),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        if ((await context.TryReadAsync(OtherMasters.Key, cancellationToken)).Succeeded)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate, cancellationToken);
            return;
        }

        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
        await context.ChangeAsync("point-here", cancellationToken);
        if (!(await context.TryReadAsync(OtherMasters.Key, cancellationToken)).Succeeded)
        {
            await RestartClientsAsync(context, cancellationToken);
        }
    }

    // Older kernels cannot close the connections of programs. A kube-proxy that started while the hosts file changed can still use the old
    // address. While the next master joins, etcd can also be too slow for a request.
    private static async Task RestartClientsAsync(StepContext context, CancellationToken cancellationToken)
    {
        for (var round = 1; ; round++)
        {
            await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
            try
            {
                await context.ChangeAsync("restart-kube-proxy", cancellationToken);
                await context.UntilAsync(OtherMasters.ToEnd(TimeSpan.FromSeconds(30)), OtherMasters.Key, cancellationToken);
                return;
            }
            catch (CommandFailedException e) when (round < 3 && e.Kind == FailureKind.Permanent)
            {
                await context.SayAsync(
                    NodeStepMessages.KubeProxyRestartedAgain(e.LastLines is [var reason, ..] ? reason : e.Message),
                    cancellationToken
                );
            }
        }
    }
}
