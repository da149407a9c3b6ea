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
public sealed class CheckSettings : IStep<SettingsCheck>
{
    private const string ConfigurationKey = "configuration",
        FlagsKey = "kubelet-flags",
        PullKey = "pull-images";

    /// <inheritdoc/>
    public string Key => "check-settings";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.CheckSettingsTitle;

    /// <inheritdoc/>
    public SettingsCheck DefaultArguments(PlanInput input) => SettingsCheck.Creation;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, SettingsCheck arguments)
    {
        List<PlannedCommand> commands = [];
        if (arguments.ClusterExists && target.Role == NodeRole.ControlPlane)
        {
            var script = ShellScript.Text("cluster-configuration", ("KUBECTL", KubeadmText.Kubectl));
            commands.Add(ApiReady.Command(input.Spec.ApiServerPort));
            commands.Add(PlannedCommand.Read(ConfigurationKey, UpgradesMessages.ReadConfiguration, script) with { OnControlPlane = true });
        }

        if (arguments.NodeExists)
        {
            commands.Add(PlannedCommand.Read(FlagsKey, UpgradesMessages.ReadKubeletFlags, ShellScript.Text("kubelet-arguments")));
        }

        commands.AddRange(PackagePrograms.Commands(input, target));
        if (target.Role == NodeRole.ControlPlane && arguments != SettingsCheck.Join)
        {
            var pull = PlannedCommand.Change(
                PullKey,
                ProgramsMessages.PullImages,
                $"xargs -n 1 {ContainerRuntimes.Of(input.Spec).PullImage}"
            );
            commands.Add(pull with { Input = ProgramsMessages.ImageNames, Timeout = TimeSpan.FromMinutes(15) });
        }

        return commands;
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var check = context.Arguments<SettingsCheck>();
        List<Question> questions = [.. await KubeletQuestionsAsync(context, check, cancellationToken)];
        var images = new NeededImages([], []);
        if (context.Target.Role == NodeRole.ControlPlane)
        {
            var (from, text) = await ConfigurationAsync(context, check, cancellationToken);
            questions.AddRange(
                HostAnswer.Read(from.HostName, UpgradesMessages.ClusterConfiguration, text, t => Questions.OfCluster(t, context.Target))
            );
            images = await ImagesAsync(context, check, text, cancellationToken);
        }

        List<Message> rejected = [];
        foreach (var question in questions)
        {
            if (await PackagePrograms.AskAsync(context, question, images, cancellationToken) is { } sentence)
            {
                rejected.Add(sentence);
            }
        }

        if (rejected.Count > 0)
        {
            throw Failure(context, [.. rejected, WayOut(check)]);
        }

        await context.SayAsync(ProgramsMessages.Fits(context.Spec.Version), cancellationToken);
    }

    private static async Task<IEnumerable<Question>> KubeletQuestionsAsync(
        StepContext context,
        SettingsCheck check,
        CancellationToken cancellationToken
    )
    {
        if (check.NodeExists)
        {
            var files = (await context.FetchAsync(FlagsKey, cancellationToken)).Output;
            return HostAnswer.Read(context.Target.HostName, UpgradesMessages.KubeletFlags, files, output =>
                Questions.OfKubeletFiles(context.Spec.Version, output)
            );
        }

        // The first master also asks for the workers, even if they are only added later.
        ClusterMember[] nodes = check.ClusterExists ? [context.Target] : [context.Target, context.Target with { Role = NodeRole.Worker }];
        return nodes.SelectMany(n => Questions.OfNewNode(context.Spec, n));
    }

    private static async Task<(ClusterMember From, string Text)> ConfigurationAsync(
        StepContext context,
        SettingsCheck check,
        CancellationToken cancellationToken
    )
    {
        if (!check.ClusterExists)
        {
            return (context.Target, InitConfiguration.Text(context.Spec, context.Target, context.Input.Package.Manifest));
        }

        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        return (master, (await context.FetchAsync(ConfigurationKey, cancellationToken, master)).Output);
    }

    private static async Task<NeededImages> ImagesAsync(
        StepContext context,
        SettingsCheck check,
        string configuration,
        CancellationToken cancellationToken
    )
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
        var result = await PackagePrograms.AskKubeadmAsync(context, string.Join('\n', lines), cancellationToken);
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
                return await PullAsync(context, images, cancellationToken);
            }

            // The other masters have got them somehow. If this one cannot, kubeadm gives up before it changes the cluster.
            await context.SayAsync(ProgramsMessages.ImagesDownloaded(images.Missing), cancellationToken);
        }

        return images;
    }

    // Hosts with a registry need no complete package. Without one, the deployment must end before kubeadm changes anything.
    private static async Task<NeededImages> PullAsync(StepContext context, NeededImages images, CancellationToken cancellationToken)
    {
        try
        {
            await context.ChangeAsync(PullKey, cancellationToken, input: Encoding.UTF8.GetBytes(string.Join('\n', images.Missing)));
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
        new(context.Target.HostName, ProgramsMessages.DoesNotFit, 1, Message.Join(" ", sentences), FailureKind.Configuration);
}
