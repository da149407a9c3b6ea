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
internal sealed class RunKubeadmInit : IStep
{
    private const string Mark = HostDirectories.Root + "/kubeadm/initialised";

    private static readonly ReadCommand<(InitState, string)> State = new("state", line => (HostAnswer.Word<InitState>(line), line));
    private static readonly BackgroundCommand Undo = new("undo");
    private static readonly BackgroundCommand Init = new("init");
    private static readonly ReadCommand ReadKubeconfig = new("kubeconfig");

    private enum InitState
    {
        Unknown,
        Absent,
        Partial,
        Done,
    }

    public string Key => "kubeadm-init";

    public Message Title => NodeStepMessages.RunKubeadmInitTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Init;

    public StageEffect Effect => StageEffect.MakesNode;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            State.Plan(NodeStepMessages.CheckInit, ShellScript.Text("kubeadm-init-state", ("NODE", target.NodeName)), minutes: 2),
            Undo.Plan(NodeStepMessages.UndoInit, $"rm -f {Mark}\n{KubeadmText.Undo(input.Spec)}", minutes: 10),
            .. MasterFiles.AreMadeByThePanel(input.Spec.Version)
                ? [MasterFiles.PlanWrite(NodeStepMessages.WriteFilesForInit(input.Spec.CertificateYears))]
                : Array.Empty<PlannedCommand>(),
            Init.Plan(
                NodeStepMessages.RunInit,
                ShellScript.Text(
                    "kubeadm-init",
                    ("CONFIGURATION", InitConfiguration.Text(input.Spec, target, input.Package.Manifest)),
                    ("WRITE_PATCH", KubeadmPatches.Write(input.Spec, target)),
                    ("WATCH_ETCD", EtcdText.Watch(target.NodeName)),
                    ("PATCH_ARGUMENT", KubeadmPatches.ArgumentOfNewMaster(input.Spec)),
                    ("SKIP_ADD_ONS", KubeadmAddOn.SkipArgument(input.Spec)),
                    ("MARK", Mark)
                ),
                minutes: 15
            ),
            ApiReady.Plan(input.Spec),
            ReadKubeconfig.Plan(NodeStepMessages.ReadKubeconfig, "cat /etc/kubernetes/admin.conf"),
        ];

    public async Task RunAsync(StepContext context)
    {
        var (state, text) = await context.ReadAsync(State);
        if (state != InitState.Done)
        {
            await context.Kubeconfig.DropAsync();
        }

        if (state == InitState.Partial)
        {
            await context.SayAsync(NodeStepMessages.IncompleteInitFound);
            await UndoAsync(context);
            (state, text) = await context.ReadAsync(State);
        }

        if (state == InitState.Absent)
        {
            if (MasterFiles.AreMadeByThePanel(context.Spec.Version))
            {
                await context.ChangeAsync(
                    MasterFiles.Write,
                    input: MasterFiles.ForFirst(context.Spec, context.Target, context.Time.GetUtcNow(), context.Keys)
                );
            }

            await RejectedConfiguration.UndoIfRejectedAsync(context, context.RunInBackgroundAsync(Init), () => UndoAsync(context));
            (state, text) = await context.ReadAsync(State);
        }

        if (state != InitState.Done)
        {
            throw context.Failure(NodeStepMessages.ControlPlaneIncomplete, NodeStepMessages.StateAfterKubeadm(text));
        }

        await context.UntilAsync(
            new Wait(NodeStepMessages.ApiServerReadiness, TimeSpan.FromMinutes(2), NodeStepMessages.ApiServerStarting),
            ApiReady.Check
        );
        var kubeconfig = await context.FetchAsync(ReadKubeconfig);
        await context.Kubeconfig.SaveAsync(await ClusterCa.TakeAsync(context, kubeconfig.Output));
        await context.SayAsync(NodeStepMessages.KubeconfigStored);
    }

    private static async Task UndoAsync(StepContext context)
    {
        await context.ForgetBackgroundAsync(Undo);
        await context.RunInBackgroundAsync(Undo);
        await context.ForgetBackgroundAsync(Init);
    }
}
