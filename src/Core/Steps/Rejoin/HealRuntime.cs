using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Installs the panel's container runtime again on a host that rejoins, if it runs no container or does not fit kubelet. Its data and the
/// owner's settings are set aside only if it does not work with them.
/// </summary>
internal sealed class HealRuntime : IStep
{
    private static readonly BackgroundCommand Heal = new("heal");

    public string Key => "heal-runtime";

    public Message Title => CleanupMessages.HealRuntimeTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (runtime, package) = (ContainerRuntimes.Of(input.Spec), input.Package.Manifest);
        var script = ShellScript.Text(
            "heal-runtime",
            ("RUNTIME", runtime.Unit),
            ("MARK", runtime.Mark()),
            ("DATA", runtime.Data),
            ("JUDGE", runtime.Judge(input)),
            ("INSTALL", runtime.Install(input)),
            ("STOP", runtime.Stop),
            ("RUNTIME_FUNCTIONS", runtime.HealingFunctions),
            ("PAUSE", ShellText.Quote(ImageName.Full(PackageImages.Pause(package)))),
            ("IMAGES", string.Join(' ', PackageImages.For(package, target.Role).Select(i => ShellText.Quote(ImageName.Full(i)))))
        );
        return [Heal.Plan(CleanupMessages.HealRuntime(runtime.Name), script, minutes: 20)];
    }

    public Task RunAsync(StepContext context) => CleanHost.DeleteAsync(context, Heal);
}
