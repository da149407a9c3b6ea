using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Programs;

/// <summary>Runs the programs of a package on a host that has unpacked it. Only masters have the images of the control plane.</summary>
internal static class PackagePrograms
{
    private static readonly ReadCommand AskKubeadm = new("ask-kubeadm");
    private static readonly ReadCommand AskImage = new("ask-image");
    private static readonly ReadCommand AskKubelet = new("ask-kubelet");

    /// <summary>The commands, for plans.</summary>
    public static IEnumerable<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (bin, runtime) = ($"{HostDirectories.Unpacked(input.Package)}/bin", ContainerRuntimes.Of(input.Spec));
        if (target.Role == NodeRole.ControlPlane)
        {
            var images = ShellScript.Text(
                "needed-images",
                [
                    ("KUBEADM", $"{bin}/kubeadm"),
                    ("VERSION", input.Spec.Version),
                    ("LIST_IMAGES", runtime.ListImages),
                    .. MasterConfiguration.Arguments(input.Spec, target),
                ]
            );
            yield return AskKubeadm.Plan(ProgramsMessages.AskKubeadm, images, input: ProgramsMessages.KubeadmInput);
            var run = ShellScript.Text("ask-image", ("RUN", runtime.RunProgram));
            yield return AskImage.Plan(ProgramsMessages.AskImage, run, input: ProgramsMessages.ImageInput);
        }

        var kubelet = ShellScript.Text("ask-kubelet", ("KUBELET", $"{bin}/kubelet"));
        yield return AskKubelet.Plan(ProgramsMessages.AskKubelet, kubelet, input: ProgramsMessages.Flags);
    }

    /// <summary>Lets kubeadm check a ClusterConfiguration. <see cref="NeededImages"/> parses the output.</summary>
    public static Task<CommandResult> AskKubeadmAsync(StepContext context, string cluster) =>
        context.TryReadAsync(AskKubeadm, input: Encoding.UTF8.GetBytes(cluster));

    /// <summary>What a program rejects. Null if it accepts the settings, or if it cannot be asked, which is logged.</summary>
    public static async Task<Message?> AskAsync(StepContext context, Question question, NeededImages images)
    {
        var (isKubelet, image) = (question.Program == Question.Kubelet, images.Of(question.Program));
        if (!isKubelet && image is null)
        {
            return null;
        }

        var result = await RunAsync(question.Flags);
        if (question.Error(result) is not { } error)
        {
            return null;
        }

        // The settings are not the reason if the time is up, or if the program also fails without them.
        if (result.ExitCode is 124 or 137 || question.Error(await RunAsync([])) is not null)
        {
            await context.SayAsync(ProgramsMessages.NotAsked(question, error));
            return null;
        }

        return ProgramsMessages.Rejects(question.Program, context.Spec.Version, question.Source, error);

        Task<CommandResult> RunAsync(IEnumerable<string> flags)
        {
            var lines = (isKubelet ? flags : flags.Prepend($"{image} {question.Program}")).Concat(question.Ending);
            var input = Encoding.UTF8.GetBytes(string.Concat(lines.Select(l => l + "\n")));
            return context.TryReadAsync(isKubelet ? AskKubelet : AskImage, input: input);
        }
    }
}
