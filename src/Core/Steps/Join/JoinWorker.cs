using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Joins a worker through the virtual IP in its own kernel. An incomplete join is undone and repeated.</summary>
internal sealed class JoinWorker : IStep
{
    private static readonly ReadCommand<(JoinState, string)> State = new("state", line => (HostAnswer.Word<JoinState>(line), line));
    private static readonly ChangeCommand WriteKubeletFiles = new("serving-certificate");

    public string Key => "join-worker";

    public Message Title => NodeStepMessages.JoinWorkerTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.JoinWorkers;

    public StageEffect Effect => StageEffect.MakesNode;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            State.Plan(NodeStepMessages.CheckJoinOfWorker, ShellScript.Text("worker-join-state")),
            .. JoinCommands.PlanToken(input.Spec),
            .. JoinCommands.PlanUndo(input.Spec, target),
            KubeletFiles.PlanAuthority,
            WriteKubeletFiles.Plan(
                NodeStepMessages.WriteKubeletFiles,
                ShellScript.Text("write-worker-files"),
                input: CertificateStepMessages.KubeletCertificatesAsArchive
            ),
            JoinCommands.Join.Plan(
                NodeStepMessages.RunJoinOfWorker,
                ShellScript.Text(
                    "join-worker",
                    ("ENDPOINT", input.Spec.ControlPlaneEndpoint),
                    ("CONFIGURATION", JoinConfiguration.Text(input.Spec, target))
                ),
                minutes: 15,
                input: NodeStepMessages.TokenAndCa
            ),
        ];

    public Task RunAsync(StepContext context) => JoinCommands.TwiceAsync(context, () => JoinAsync(context));

    private static async Task JoinAsync(StepContext context)
    {
        var (state, text) = await context.ReadAsync(State);
        if (state == JoinState.Joined)
        {
            await context.SayAsync(NodeStepMessages.HostHasJoined);
            return;
        }

        var master = await context.HealthyControlPlaneAsync();
        if (state == JoinState.Partial)
        {
            await context.SayAsync(NodeStepMessages.IncompleteJoinFound);
            await JoinCommands.UndoAsync(context, master);
        }

        var material = await JoinCommands.MaterialAsync(context, master);
        var files = await KubeletFiles.SignAsync(context, master, KubeletFiles.ForJoin(context));
        await context.ChangeAsync(WriteKubeletFiles, input: files);
        await RejectedConfiguration.UndoIfRejectedAsync(context, context.RunInBackgroundAsync(JoinCommands.Join, material), () =>
            JoinCommands.UndoAsync(context, master)
        );
        (state, text) = await context.ReadAsync(State);
        if (state != JoinState.Joined)
        {
            throw context.Failure(NodeStepMessages.KubeletStoppedAfterJoin, NodeStepMessages.StateAfterKubeadm(text));
        }
    }
}
