using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Compatibility;

/// <summary>Runs the cleaning of a plan up to version 1.0.0, whose scripts can erase a mounted volume, only on hosts without one.</summary>
internal sealed class GuardedCleanHost : IStep
{
    public const string StepKey = "guarded-clean-host";

    private static readonly CheckCommand IsSafe = new("unsafe", expected: "");

    private readonly CleanHost _clean = new();

    /// <summary>The one command that a converted plan runs without approval. It only reads.</summary>
    public static PlannedCommand Check { get; } =
        IsSafe.Plan(
            CompatibilityMessages.FindVolumes,
            ShellScript.Text("unsafe-to-clean", ("TREES", string.Join(' ', HostSnapshot.Trees))),
            minutes: 10
        );

    public string Key => StepKey;

    public Message Title => _clean.Title;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [.. _clean.Commands(input, target), Check];

    public async Task RunAsync(StepContext context)
    {
        if (await context.WhyNotAsync(IsSafe) is { } path)
        {
            throw context.Failure(CompatibilityMessages.FindVolumes, CompatibilityMessages.CleaningUnsafe(path), FailureKind.Configuration);
        }

        await _clean.RunAsync(context);
    }
}
