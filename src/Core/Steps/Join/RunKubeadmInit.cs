using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Runs <c>kubeadm init</c> on the first master. kubeadm cannot resume a partial run. The step recognizes one by its files, undoes it and
/// runs kubeadm again.
/// </summary>
public sealed class RunKubeadmInit : IStep
{
    private const string Mark = HostDirectories.Root + "/kubeadm/initialised";
    private const string Done = "done";

    /// <inheritdoc/>
    public string Key => "kubeadm-init";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.RunKubeadmInitTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.MakesNode;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read("state", NodeStepMessages.CheckInit, ShellScript.Text("kubeadm-init-state", ("NODE", target.NodeName))) with
            {
                Timeout = TimeSpan.FromMinutes(2),
            },
            PlannedCommand.Background("undo", NodeStepMessages.UndoInit, $"rm -f {Mark}\n{KubeadmText.Reset(input.Spec)}", 10),
            .. MasterFiles.AreMadeByThePanel(input.Spec.Version)
                ? [MasterFiles.Write(NodeStepMessages.WriteFilesForInit(input.Spec.CertificateYears))]
                : Array.Empty<PlannedCommand>(),
            PlannedCommand.Background(
                "init",
                NodeStepMessages.RunInit,
                ShellScript.Text(
                    "kubeadm-init",
                    ("CONFIGURATION", InitConfiguration.Text(input.Spec, target, input.Package.Manifest)),
                    ("WRITE_PATCH", EtcdPatch.Write(input.Spec)),
                    ("WATCH_ETCD", EtcdText.Watch(target.NodeName)),
                    ("PATCH_ARGUMENT", EtcdPatch.Argument(input.Spec)),
                    ("MARK", Mark)
                ),
                15
            ),
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            PlannedCommand.Read("kubeconfig", NodeStepMessages.ReadKubeconfig, "cat /etc/kubernetes/admin.conf"),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var state = await context.ReadAsync("state", cancellationToken);
        if (state != Done)
        {
            await context.Kubeconfig.DropAsync(cancellationToken);
        }

        if (state == "partial")
        {
            await context.SayAsync(NodeStepMessages.IncompleteInitFound, cancellationToken);
            await UndoAsync(context, cancellationToken);
            state = await context.ReadAsync("state", cancellationToken);
        }

        if (state == "absent")
        {
            if (MasterFiles.AreMadeByThePanel(context.Spec.Version))
            {
                await context.ChangeAsync(
                    MasterFiles.WriteKey,
                    cancellationToken,
                    input: MasterFiles.ForFirst(context.Spec, context.Target, context.Time.GetUtcNow(), context.Keys)
                );
            }

            await RejectedConfiguration.UndoIfRejectedAsync(
                context,
                context.RunInBackgroundAsync("init", cancellationToken),
                () => UndoAsync(context, cancellationToken),
                cancellationToken
            );
            state = await context.ReadAsync("state", cancellationToken);
        }

        if (state != Done)
        {
            throw new CommandFailedException(
                context.Target.HostName,
                NodeStepMessages.ControlPlaneIncomplete,
                1,
                NodeStepMessages.StateAfterKubeadm(state)
            );
        }

        await context.UntilAsync(
            new Wait(NodeStepMessages.ApiServerReadiness, TimeSpan.FromMinutes(2), NodeStepMessages.ApiServerStarting),
            ApiReady.Key,
            cancellationToken
        );
        var kubeconfig = await context.FetchAsync("kubeconfig", cancellationToken);
        await context.Kubeconfig.SaveAsync(await ClusterCa.TakeAsync(context, kubeconfig.Output, cancellationToken), cancellationToken);
        await context.SayAsync(NodeStepMessages.KubeconfigStored, cancellationToken);
    }

    private static async Task UndoAsync(StepContext context, CancellationToken cancellationToken)
    {
        await context.ForgetBackgroundAsync("undo", cancellationToken);
        await context.RunInBackgroundAsync("undo", cancellationToken);
        await context.ForgetBackgroundAsync("init", cancellationToken);
    }
}
