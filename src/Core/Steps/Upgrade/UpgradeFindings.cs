using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Reports what the upgrade checks have found to the deployment's log.</summary>
internal static class UpgradeFindings
{
    /// <summary>Logs warnings, and fails if a check prevents the upgrade.</summary>
    /// <exception cref="CommandFailedException">A check prevents the upgrade. The exception contains all that do.</exception>
    public static async Task ReportAsync(StepContext context, IReadOnlyList<Finding> findings)
    {
        findings = [.. findings.Select(f => f.Accepting(context.Accepted))];
        foreach (var warning in findings.Where(f => f.Verdict == Verdict.Warning))
        {
            await context.SayAsync(UpgradesMessages.Finding(warning));
        }

        var failed = findings.Where(f => f.Blocks).ToList();
        if (failed.Count > 0)
        {
            // The disk had space when the upgrade was planned. The panel waits for it, as in all other stages.
            throw context.Failure(
                UpgradeStepMessages.CheckFailed,
                Message.Join(" ", failed.Select(UpgradesMessages.Finding)),
                failed.All(f => f.Check == UpgradeChecks.Disk) ? FailureKind.Busy : FailureKind.Configuration
            );
        }

        await context.SayAsync(UpgradeStepMessages.ChecksPassed(findings.Count));
    }
}
