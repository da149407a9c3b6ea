using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Upgrades a node while it is drained: the container runtime if this version needs a newer one, then kubeadm, kubelet and kubectl. All API
/// servers must have the new version. If the drain fails, the node keeps its version and is uncordoned.
/// </summary>
public sealed class UpgradeNode : IStep<DrainOptions>
{
    private const string VersionKey = "version",
        ConfigureKey = "configure",
        RestartKey = "restart-kubelet",
        RejectionKey = "kubelet-rejection",
        DrainKey = "drain",
        CordonKey = MoveDnsPods.CordonKey,
        UncordonKey = MoveDnsPods.UncordonKey;

    // Version numbers of builds can have long suffixes.
    private const int MaximumWordLength = 128;

    /// <inheritdoc/>
    public string Key => "upgrade-node";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.UpgradeNodeTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.Uncordons;

    /// <inheritdoc/>
    public DrainOptions DefaultArguments(PlanInput input) => new();

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, DrainOptions arguments) =>
        [
            .. IsDrained(input.Spec) ? Drain(input, target, arguments) : new[] { ApiReady.Command(input.Spec.ApiServerPort) },
            PlannedCommand.Read(
                VersionKey,
                UpgradeStepMessages.CheckNodeVersion,
                ShellScript.Text("kubelet-version", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName))
            ) with
            {
                OnControlPlane = true,
            },
            target.Role == NodeRole.ControlPlane
                ? EtcdCommands.Command
                : PlannedCommand.Background(
                    ConfigureKey,
                    UpgradeStepMessages.UpgradeKubeletConfiguration,
                    $"{HostDirectories.Unpacked(input.Package)}/bin/kubeadm upgrade {KubeadmText.Upgrade(input.Spec, isFirst: false)}",
                    10
                ),
            .. new InstallContainerRuntime().Commands(input, target),
            .. new InstallKubernetes().Commands(input, target),
            PlannedCommand.Change(
                RestartKey,
                UpgradeStepMessages.RestartKubelet,
                ShellScript.Text(
                    "restart-upgraded-kubelet",
                    ("USE_PAUSE_IMAGE", ContainerRuntimes.Of(input.Spec).UsePauseImage(input.Package.Manifest)),
                    ("REMOVED_FLAGS", string.Join(' ', input.Spec.Version.Release.RemovedKubeletFlags)),
                    ("PACKAGE", input.Package.Sha256[..16])
                )
            ) with
            {
                Timeout = TimeSpan.FromMinutes(3),
            },
            PlannedCommand.Read(RejectionKey, NodeStepMessages.CheckKubeletRejection, ShellScript.Text("kubelet-rejection")),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        if (await WhyOldAsync(context, master, cancellationToken) is null)
        {
            await context.SayAsync(UpgradeStepMessages.NodeAlreadyUpgraded(context.Spec.Version), cancellationToken);
        }
        else
        {
            await DrainAsync(context, master, cancellationToken);
            await UpgradeAsync(context, master, cancellationToken);
        }

        if (context.Target.Role == NodeRole.ControlPlane)
        {
            // A new kubelet can restart the static pods some seconds after it has reported its version, as those of 1.24 and 1.34 do.
            await context.UntilApiStaysReadyAsync(TimeSpan.FromSeconds(10), cancellationToken);
            await EtcdCommands.HealthyAsync(context, cancellationToken);
        }

        await UncordonAsync(context, master, cancellationToken);
    }

    /// <inheritdoc/>
    public async Task AfterStopAsync(StepContext context, CancellationToken cancellationToken) =>
        await UncordonAsync(context, await context.HealthyControlPlaneAsync(cancellationToken), cancellationToken);

    // The pods of a single node have no other place.
    private static bool IsDrained(ClusterSpec spec) => spec.Members.Count > 1;

    private static IEnumerable<PlannedCommand> Drain(PlanInput input, ClusterMember target, DrainOptions arguments)
    {
        // Until its turn, the kubectl of a master can have the previous version.
        var version = input.Spec.Version;
        var previous = new PlanInput(input.ClusterId, input.Spec with { Version = version with { Minor = version.Minor - 1 } }, null);
        return
        [
            .. new DrainNode()
                .Commands(previous, target, arguments)
                .Select(c =>
                    c.Key switch
                    {
                        CordonKey => MoveDnsPods.Cordon(target),
                        DrainKey => c with { Script = WithoutDns(c.Script, target) },
                        _ => c,
                    }
                ),
            MoveDnsPods.Uncordon(target),
        ];
    }

    private static string WithoutDns(string drain, ClusterMember target) =>
        ShellScript.Text("drain-without-dns", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName), ("DRAIN", drain));

    private static async Task DrainAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        if (!IsDrained(context.Spec))
        {
            return;
        }

        try
        {
            await new DrainNode().RunAsync(context, cancellationToken);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent)
        {
            await context.SayAsync(UpgradeStepMessages.DrainFailed, cancellationToken);
            await UncordonAsync(context, master, cancellationToken);
            throw;
        }
    }

    private static async Task UpgradeAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        var isMaster = context.Target.Role == NodeRole.ControlPlane;
        if (isMaster)
        {
            // A newer kubelet can start the containers of static pods again.
            await EtcdCommands.OthersHealthyAsync(context, cancellationToken);
        }

        await new InstallContainerRuntime().RunAsync(context, cancellationToken);
        if (!isMaster)
        {
            await context.RunInBackgroundAsync(ConfigureKey, cancellationToken);
        }

        await new InstallKubernetes().RunAsync(context, cancellationToken);
        await context.ChangeAsync(RestartKey, cancellationToken);
        await context.UntilAsync(
            new Wait(
                UpgradeStepMessages.NodeToRun(context.Target, context.Spec.Version),
                TimeSpan.FromMinutes(5),
                UpgradeStepMessages.KubeletRestartsSlowly
            ),
            async token =>
            {
                var why = await WhyOldAsync(context, master, token);
                if (why is not null)
                {
                    await ThrowIfRejectedAsync(context, token);
                }

                return why;
            },
            cancellationToken
        );
    }

    private static async Task ThrowIfRejectedAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (await context.ReadAsync(RejectionKey, cancellationToken) is { Length: > 0 } error)
        {
            throw new CommandFailedException(
                context.Target.HostName,
                NodeStepMessages.KubeletRejectsConfiguration,
                RejectedConfiguration.ExitCode,
                [error]
            );
        }
    }

    // Null if the node is Ready in the new version.
    private static async Task<Message?> WhyOldAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        var result = await context.TryReadAsync(VersionKey, cancellationToken, master);
        if (!result.Succeeded)
        {
            return result.LastLine;
        }

        var (version, ready) = HostAnswer.Read(master.HostName, UpgradeStepMessages.NodeVersion, result.Output, ReadVersion);
        return ready == "True" && KubernetesVersion.TryParse(version, out var current) && current == context.Spec.Version
            ? null
            : UpgradeStepMessages.NodeHasVersion(version, ready);
    }

    // The version of the node's kubelet, and the status of its Ready condition.
    internal static (string Version, string Ready) ReadVersion(string output)
    {
        var words = output.Trim().Split(' ', 2);
        return (
            HostAnswer.Text(UpgradeStepMessages.NodeVersionWord, words[0], MaximumWordLength),
            HostAnswer.Text(UpgradeStepMessages.NodeVersionWord, words.ElementAtOrDefault(1) ?? "", MaximumWordLength)
        );
    }

    private static Task UncordonAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken) =>
        IsDrained(context.Spec) ? context.ChangeAsync(UncordonKey, cancellationToken, master) : Task.CompletedTask;
}
