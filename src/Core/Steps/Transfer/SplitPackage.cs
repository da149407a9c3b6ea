using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Makes the pieces for a host that has room for them only after its cleaning, because the panel can lack space too.</summary>
internal sealed class SplitPackage : IStep
{
    private static readonly ReadCommand<PieceCompression> Compression = new("compression", line =>
        line == "zstd" ? PieceCompression.Zstd : PieceCompression.Gzip
    );

    public string Key => "split-package";

    public Message Title => TransferMessages.SplitPackageTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Prepare;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Compression.Plan(TransferMessages.FindZstd, ShellScript.Text("find-zstd"))];

    public async Task RunAsync(StepContext context) => await PackageInPieces.SplitAsync(context, await context.ReadAsync(Compression));
}
