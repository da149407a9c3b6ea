using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Joins a worker through the virtual IP in its own kernel. An incomplete join is undone and repeated.</summary>
public sealed class JoinWorker : IStep
{
    private const string CertificateKey = "serving-certificate";

    /// <inheritdoc/>
    public string Key => "join-worker";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.JoinWorkerTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.MakesNode;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read("state", NodeStepMessages.CheckJoinOfWorker, ShellScript.Text("worker-join-state")),
            .. JoinCommands.OnControlPlane(input.Spec),
            .. JoinCommands.Undo(input.Spec, target),
            KubeletFiles.Authority,
            PlannedCommand.Change(CertificateKey, NodeStepMessages.WriteKubeletFiles, ShellScript.Text("write-worker-files")) with
            {
                Input = CertificateStepMessages.KubeletCertificatesAsArchive,
            },
            PlannedCommand.Background(
                "join",
                NodeStepMessages.RunJoinOfWorker,
                ShellScript.Text("join-worker", ("CONFIGURATION", JoinConfiguration.Text(input.Spec, target))),
                15
            ) with
            {
                Input = NodeStepMessages.TokenAndCaHash,
            },
        ];

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        JoinCommands.TwiceAsync(context, token => JoinAsync(context, token), cancellationToken);

    private static async Task JoinAsync(StepContext context, CancellationToken cancellationToken)
    {
        var state = await context.ReadAsync("state", cancellationToken);
        if (state == "joined")
        {
            await context.SayAsync(NodeStepMessages.HostHasJoined, cancellationToken);
            return;
        }

        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        if (state == "partial")
        {
            await context.SayAsync(NodeStepMessages.IncompleteJoinFound, cancellationToken);
            await JoinCommands.UndoAsync(context, master, cancellationToken);
        }

        var material = await JoinCommands.MaterialAsync(context, master, cancellationToken);
        var files = await KubeletFiles.SignAsync(context, master, KubeletFiles.ForJoin(context), cancellationToken);
        await context.ChangeAsync(CertificateKey, cancellationToken, input: files);
        await RejectedConfiguration.UndoIfRejectedAsync(
            context,
            context.RunInBackgroundAsync("join", cancellationToken, material),
            () => JoinCommands.UndoAsync(context, master, cancellationToken),
            cancellationToken
        );
        state = await context.ReadAsync("state", cancellationToken);
        if (state != "joined")
        {
            throw new CommandFailedException(
                context.Target.HostName,
                NodeStepMessages.KubeletStoppedAfterJoin,
                1,
                NodeStepMessages.StateAfterKubeadm(state)
            );
        }
    }
}
