using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Programs;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Asks the package's own programs which images they need, and whether they accept the cluster's flags, feature gates and admission
/// plugins. Unlike the panel's tables, they know this for every version. Does not change the cluster.
/// </summary>
internal sealed class CheckSettings : IStep<SettingsCheck>
{
    private static readonly ReadCommand ReadConfiguration = new("configuration");
    private static readonly ReadCommand ReadKubeletFlags = new("kubelet-flags");
    private static readonly ChangeCommand PullImages = new("pull-images");

    public string Key => "check-settings";

    public Message Title => HostStepMessages.CheckSettingsTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public StepImpact Impact => StepImpact.Prepares;

    public SettingsCheck DefaultArguments(PlanInput input) => SettingsCheck.Creation;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, SettingsCheck arguments)
    {
        List<PlannedCommand> commands = [];
        if (arguments.ClusterExists && target.Role == NodeRole.ControlPlane)
        {
            var script = ShellScript.Text("cluster-configuration", ("KUBECTL", KubeadmText.Kubectl));
            commands.Add(ApiReady.Plan(input.Spec).OnAnyMaster());
            commands.Add(ReadConfiguration.Plan(UpgradesMessages.ReadConfiguration, script).OnAnyMaster());
        }

        if (arguments.NodeExists)
        {
            commands.Add(ReadKubeletFlags.Plan(UpgradesMessages.ReadKubeletFlags, ShellScript.Text("kubelet-arguments")));
        }

        commands.AddRange(PackagePrograms.Commands(input, target));
        if (target.Role == NodeRole.ControlPlane && arguments != SettingsCheck.Join)
        {
            commands.Add(
                PullImages.Plan(
                    ProgramsMessages.PullImages,
                    $"xargs -n 1 {ContainerRuntimes.Of(input.Spec).PullImage}",
                    minutes: 15,
                    input: ProgramsMessages.ImageNames
                )
            );
        }

        return commands;
    }

    public async Task RunAsync(StepContext context)
    {
        var check = context.Arguments<SettingsCheck>();
        List<Question> questions =
        [
            .. await KubeletQuestionsAsync(context, check),
            .. Questions.AboutPatches(context.Spec, context.Target),
        ];
        var images = new NeededImages([], []);
        if (context.Target.Role == NodeRole.ControlPlane)
        {
            var (from, text) = await ConfigurationAsync(context, check);
            questions.AddRange(
                HostAnswer.Read(from.HostName, UpgradesMessages.ClusterConfiguration, text, t => Questions.AboutCluster(t, context.Target))
            );
            images = await ImagesAsync(context, check, text);
        }

        List<Message> rejected = [];
        foreach (var question in questions)
        {
            if (await PackagePrograms.AskAsync(context, question, images) is { } sentence)
            {
                rejected.Add(sentence);
            }
        }

        if (rejected.Count > 0)
        {
            throw Failure(context, [.. rejected, WayOut(check)]);
        }

        await context.SayAsync(ProgramsMessages.Fits(context.Spec.Version));
    }

    private static async Task<IEnumerable<Question>> KubeletQuestionsAsync(StepContext context, SettingsCheck check)
    {
        if (check.NodeExists)
        {
            var files = (await context.FetchAsync(ReadKubeletFlags)).Output;
            return HostAnswer.Read(context.Target.HostName, UpgradesMessages.KubeletFlags, files, output =>
                Questions.AboutKubeletFiles(context.Spec.Version, output)
            );
        }

        // The first master also asks for the workers, even if they are only added later.
        ClusterMember[] nodes = check.ClusterExists ? [context.Target] : [context.Target, context.Target with { Role = NodeRole.Worker }];
        return nodes.SelectMany(n => Questions.AboutNewNode(context.Spec, n));
    }

    private static async Task<(ClusterMember From, string Text)> ConfigurationAsync(StepContext context, SettingsCheck check)
    {
        if (!check.ClusterExists)
        {
            return (context.Target, InitConfiguration.Text(context.Spec, context.Target, context.Input.Package.Manifest));
        }

        var master = await context.HealthyControlPlaneAsync();
        return (master, (await context.FetchAsync(ReadConfiguration, master)).Output);
    }

    private static async Task<NeededImages> ImagesAsync(StepContext context, SettingsCheck check, string configuration)
    {
        const string Repository = "imageRepository:";
        var package = context.Input.Package.Manifest;
        // The generated text starts with the InitConfiguration. In an upgrade, ConfigureUpgrade sets the package's repository later.
        var lines = configuration
            .Split("\n---\n")[check.ClusterExists ? 0 : 1]
            .Split('\n')
            .Select(l =>
                check.NodeExists && l.StartsWith(Repository, StringComparison.Ordinal)
                    ? $"{Repository} {PackageImages.Repository(package)}"
                    : l
            );
        var result = await PackagePrograms.AskKubeadmAsync(context, string.Join('\n', lines));
        if (!result.Succeeded)
        {
            var error = FailureReason.Of(result.FailureLines) ?? result.LastLine;
            throw Failure(context, ProgramsMessages.Rejects("kubeadm", package.Version, ConfigurationFields.Cluster, error), WayOut(check));
        }

        var images = HostAnswer.Read(context.Target.HostName, ProgramsMessages.Images, result.Output, o => NeededImages.Parse(o, package));
        if (images.Missing.Count > 0)
        {
            if (check != SettingsCheck.Join)
            {
                return await PullAsync(context, images);
            }

            // The other masters have got them somehow. If this one cannot, kubeadm gives up before it changes the cluster.
            await context.SayAsync(ProgramsMessages.ImagesDownloaded(images.Missing));
        }

        return images;
    }

    // Hosts with a registry need no complete package. Without one, the deployment must end before kubeadm changes anything.
    private static async Task<NeededImages> PullAsync(StepContext context, NeededImages images)
    {
        try
        {
            await context.ChangeAsync(PullImages, input: Encoding.UTF8.GetBytes(string.Join('\n', images.Missing)));
            return new([.. images.Present, .. images.Missing], []);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent)
        {
            throw Failure(context, ProgramsMessages.ImagesMissing(images.Missing));
        }
    }

    private static Message WayOut(SettingsCheck check) =>
        check.NodeExists ? ProgramsMessages.CorrectCluster
        : check.ClusterExists ? ProgramsMessages.CorrectBeforeJoin
        : ProgramsMessages.CorrectRequest;

    private static CommandFailedException Failure(StepContext context, params Message[] sentences) =>
        context.Failure(ProgramsMessages.DoesNotFit, Message.Join(" ", sentences), FailureKind.Configuration);
}
