using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Reports what the gates of an upgrade have found to the deployment's log.</summary>
internal static class UpgradeFindings
{
    /// <summary>Logs warnings, and fails if a gate prevents the upgrade.</summary>
    /// <exception cref="CommandFailedException">A gate prevents the upgrade. The exception contains all that do.</exception>
    public static async Task ReportAsync(StepContext context, IReadOnlyList<GateFinding> findings, CancellationToken cancellationToken)
    {
        foreach (var warning in findings.Where(f => f is { Blocks: false, Fix: not null }))
        {
            await context.SayAsync(UpgradesMessages.Finding(warning), cancellationToken);
        }

        var closed = findings.Where(f => f.Blocks).ToList();
        if (closed.Count > 0)
        {
            throw new CommandFailedException(
                context.Target.HostName,
                UpgradeStepMessages.GateClosed,
                1,
                Message.Join(" ", closed.Select(UpgradesMessages.Finding)),
                // The disk had space when the upgrade was planned. The panel waits for it, as in all other stages.
                closed.All(f => f.Gate == Gates.Disk)
                    ? FailureKind.Busy
                    : FailureKind.Configuration
            );
        }

        await context.SayAsync(UpgradeStepMessages.GatesOpen(findings.Count), cancellationToken);
    }
}
