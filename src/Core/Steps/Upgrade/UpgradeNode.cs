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
/// servers must have the new version. If the drain fails, the node keeps its version and is uncordoned. If the new kubelet does not come
/// up, the node gets its previous programs and configuration back.
/// </summary>
internal sealed class UpgradeNode : IStep<DrainOptions>
{
    // Version numbers of builds can have long suffixes.
    private const int MaxWordLength = 128;

    private static readonly ReadCommand ReadKubeletVersion = new("version");
    private static readonly BackgroundCommand Configure = new("configure");
    private static readonly ChangeCommand ConfigureMaster = new("configure-master");
    private static readonly ChangeCommand ForgetCopies = new("forget-copies");
    private static readonly ChangeCommand RestartKubelet = new("restart-kubelet");
    private static readonly CheckCommand KubeletAccepts = new("kubelet-rejection", expected: "");

    public string Key => "upgrade-node";

    public Message Title => UpgradeStepMessages.UpgradeNodeTitle;

    public bool Restarts => true;

    public string ReliesOn => CheckEdits.Name;

    public StageEffect Effect => StageEffect.Uncordons;

    public DrainOptions DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, DrainOptions arguments) =>
        [
            .. IsDrained(input.Spec) ? PlanDrain(input, target, arguments) : new[] { ApiReady.Plan(input.Spec).OnAnyMaster() },
            ReadKubeletVersion.Plan(UpgradeStepMessages.CheckNodeVersion, KubeadmText.NodeScript("kubelet-version", target)).OnAnyMaster(),
            .. PlanConfigure(input, target),
            .. new InstallContainerRuntime().Commands(input, target),
            .. ConfigureRegistries.IsNeeded(input.Spec) ? new ConfigureRegistries().Commands(input, target) : [],
            .. new InstallKubernetes().Commands(input, target),
            RestartKubelet.Plan(
                UpgradeStepMessages.RestartKubelet,
                ShellScript.Text(
                    "restart-upgraded-kubelet",
                    ("USE_PAUSE_IMAGE", ContainerRuntimes.Of(input.Spec).UsePauseImage(input.Package.Manifest)),
                    ("REMOVED_FLAGS", string.Join(' ', input.Spec.Version.Release.RemovedKubeletFlags)),
                    ("PACKAGE", input.Package.Sha256[..16])
                ),
                minutes: 3
            ),
            KubeletAccepts.Plan(NodeStepMessages.CheckKubeletRejection, ShellScript.Text("kubelet-rejection")),
            ConfigureKubelet.PlanGoBack(target, input.Spec.Version.ToString()),
            ForgetCopies.Plan(KubeletStepMessages.ForgetCopies, ShellScript.Text("forget-copies", ("CHANGE", input.Spec.Version))),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await WhyOldAsync(context, master) is null)
        {
            await context.SayAsync(UpgradeStepMessages.NodeAlreadyUpgraded(context.Spec.Version));
        }
        else
        {
            await DrainAsync(context, master);
            await UpgradeAsync(context, master);
        }

        if (context.Target.Role == NodeRole.ControlPlane)
        {
            // A new kubelet can restart the static pods some seconds after it has reported its version, as those of 1.24 and 1.34 do.
            await context.UntilApiStaysReadyAsync(TimeSpan.FromSeconds(10));
            await EtcdCommands.HealthyAsync(context);
        }

        await context.ChangeAsync(ForgetCopies);
        await UncordonAsync(context, master);
    }

    public async Task AfterStopAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await WhyOldAsync(context, master) is not null)
        {
            await GoBackAsync(context);
        }

        await UncordonAsync(context, master);
    }

    // On a master, kubeadm has written the configuration with the control plane, but kubelet can have gone back since.
    private static PlannedCommand[] PlanConfigure(PlanInput input, ClusterMember target)
    {
        var isMaster = target.Role == NodeRole.ControlPlane;
        var script =
            KubeadmPatches.Function(input.Spec, target)
            + ShellScript.Text(
                "upgrade-kubelet-configuration",
                ("CHANGE", input.Spec.Version),
                ("KUBEADM", HostDirectories.Unpacked(input.Package) + "/bin/kubeadm"),
                ("ARGUMENTS", isMaster ? """node phase kubelet-config""" : KubeadmText.Upgrade(input.Spec, isFirst: false))
            );
        return isMaster
            ? [EtcdCommands.PlanMembers, ConfigureMaster.Plan(UpgradeStepMessages.UpgradeKubeletConfiguration, script, minutes: 10)]
            : [Configure.Plan(UpgradeStepMessages.UpgradeKubeletConfiguration, script, minutes: 10)];
    }

    // The pods of a single node have no other place.
    private static bool IsDrained(ClusterSpec spec) => spec.Members.Count > 1;

    private static IEnumerable<PlannedCommand> PlanDrain(PlanInput input, ClusterMember target, DrainOptions arguments) =>
        [
            .. new DrainNode()
                .Commands(input, target, arguments)
                .Select(c => c.Key == DrainNode.Cordon.Key ? MoveDnsPods.PlanCordon(target) : c),
            MoveDnsPods.PlanUncordon(target),
        ];

    private static async Task DrainAsync(StepContext context, ClusterMember master)
    {
        if (!IsDrained(context.Spec))
        {
            return;
        }

        try
        {
            await new DrainNode().RunAsync(context);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent)
        {
            await context.SayAsync(UpgradeStepMessages.DrainFailed);
            await UncordonAsync(context, master);
            throw;
        }
    }

    private static async Task UpgradeAsync(StepContext context, ClusterMember master)
    {
        var isMaster = context.Target.Role == NodeRole.ControlPlane;
        if (isMaster)
        {
            // A newer kubelet can start the containers of static pods again.
            await EtcdCommands.OthersHealthyAsync(context);
        }

        await new InstallContainerRuntime().RunAsync(context);
        if (ConfigureRegistries.IsNeeded(context.Spec))
        {
            // A new runtime can have the default configuration.
            await new ConfigureRegistries().RunAsync(context);
        }

        try
        {
            await (isMaster ? context.ChangeAsync(ConfigureMaster) : context.RunInBackgroundAsync(Configure));
            await ReplaceKubeletAsync(context, master);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent)
        {
            if (await GoBackAsync(context))
            {
                await UncordonAsync(context, master);
            }

            throw;
        }
    }

    private static async Task<bool> GoBackAsync(StepContext context)
    {
        try
        {
            await context.ChangeAsync(ConfigureKubelet.GoBack);
            await context.SayAsync(KubeletStepMessages.WentBack);
            return true;
        }
        catch (CommandFailedException e)
        {
            // The user needs the first cause.
            await context.SayAsync(KubeletStepMessages.NotBack(e.Reason));
            return false;
        }
    }

    private static async Task ReplaceKubeletAsync(StepContext context, ClusterMember master)
    {
        await new InstallKubernetes().RunAsync(context);
        await context.ChangeAsync(RestartKubelet);
        await context.UntilAsync(
            new Wait(
                UpgradeStepMessages.NodeToRun(context.Target, context.Spec.Version),
                TimeSpan.FromMinutes(5),
                UpgradeStepMessages.KubeletRestartsSlowly
            ),
            async () =>
            {
                var why = await WhyOldAsync(context, master);
                if (why is not null)
                {
                    await ThrowIfRejectedAsync(context);
                }

                return why;
            }
        );
    }

    private static async Task ThrowIfRejectedAsync(StepContext context)
    {
        if (await context.WhyNotAsync(KubeletAccepts) is { } error)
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
    private static async Task<Message?> WhyOldAsync(StepContext context, ClusterMember master)
    {
        var result = await context.TryReadAsync(ReadKubeletVersion, master);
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
    public static (string Version, string Ready) ReadVersion(string output)
    {
        var words = output.Trim().Split(' ', 2);
        return (
            HostAnswer.Text(UpgradeStepMessages.NodeVersionWord, words[0], MaxWordLength),
            HostAnswer.Text(UpgradeStepMessages.NodeVersionWord, words.ElementAtOrDefault(1) ?? "", MaxWordLength)
        );
    }

    private static Task UncordonAsync(StepContext context, ClusterMember master) =>
        IsDrained(context.Spec) ? context.ChangeAsync(MoveDnsPods.Uncordon, master) : Task.CompletedTask;
}
