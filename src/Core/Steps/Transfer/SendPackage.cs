using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Brings a host what it needs of the offline package. The argument is the package's URL, or empty if it has none.</summary>
/// <param name="withPrograms">False if the host needs only images and manifests.</param>
internal sealed class SendPackage(bool withPrograms = true) : IStep<string>
{
    public string Key => "send-package";

    public Message Title => HostStepMessages.SendPackageTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) =>
        kind is DeploymentKind.Restore or DeploymentKind.RebuildNode ? StepPhase.Prepare : StepPhase.Install;

    public StepImpact Impact => StepImpact.Prepares;

    public string DefaultArguments(PlanInput input) => input.Package.HostAddress ?? "";

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string arguments) =>
        arguments.Length > 0
            ? WholePackage.Commands(input, target, arguments, withPrograms)
            : PackageInPieces.Commands(input, target, withPrograms);

    public Task RunAsync(StepContext context) =>
        WholePackage.IsPlanned(context) ? WholePackage.RunAsync(context) : PackageInPieces.RunAsync(context);
}
