using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Web.Components.Pages.Deployments.Progress;

/// <summary>Consecutive stages with one purpose. The steps declare them, not the plans, so old plans have them too.</summary>
public sealed record Phase(string Title, IReadOnlyList<Stage> Stages)
{
    // So few stages need no summary.
    private const int Few = 6;

    public static IReadOnlyList<Phase> Of(Plan plan, DeploymentKind kind)
    {
        if (plan.Milestones is not null)
        {
            return [.. plan.Parts().Select(p => new Phase(T("Upgrade to {0}", p.Spec.Version), p.Stages))];
        }

        if (plan.Stages.Count <= Few)
        {
            return [.. plan.Stages.Select(s => new Phase(s.Title.ToString(), [s]))];
        }

        var phases = new List<(StepPhase? Purpose, List<Stage> Stages)>();
        foreach (var (stage, purpose) in plan.Stages.Zip(Purposes(plan.Stages, kind)))
        {
            if (phases.Count == 0 || (purpose is not null && purpose != phases[^1].Purpose))
            {
                phases.Add((purpose, []));
            }

            phases[^1].Stages.Add(stage);
        }

        return [.. phases.Select(p => new Phase(TitleOf(p.Purpose) ?? p.Stages[0].Title.ToString(), p.Stages))];
    }

    // Null for a stage that continues the phase before it.
    private static StepPhase?[] Purposes(IReadOnlyList<Stage> stages, DeploymentKind kind)
    {
        var purposes = new StepPhase?[stages.Count + 1];
        var workFollows = false;
        for (var i = stages.Count - 1; i >= 0; i--)
        {
            var own = PurposeOf(stages[i], kind);
            var preparesNext = own == StepPhase.OfNextStage;
            var purpose = preparesNext ? purposes[i + 1] : own;
            purposes[i] = purpose == StepPhase.Verify && (workFollows || preparesNext) ? null : purpose;
            workFollows |= purpose is not (null or StepPhase.Verify or StepPhase.AddOns);
        }

        return purposes;
    }

    // All stages of a maintenance and of a repair have one purpose.
    private static StepPhase? PurposeOf(Stage stage, DeploymentKind kind) =>
        (kind, AllSteps.Catalog.PhaseOf(stage, kind)) switch
        {
            (_, StepPhase.OfNextStage) => StepPhase.OfNextStage,
            (DeploymentKind.MaintainNodes, _) => stage.Hosts.Any(h => h.Member.Role == NodeRole.ControlPlane)
                ? StepPhase.MaintainMasters
                : StepPhase.MaintainWorkers,
            (DeploymentKind.UpdateParts, null or StepPhase.Verify) when stage.Effect == StageEffect.Cordons => stage.Hosts[0].Member.Role
            == NodeRole.ControlPlane
                ? StepPhase.MaintainMasters
                : StepPhase.MaintainWorkers,
            (DeploymentKind.RepairNodes, not StepPhase.Verify) => StepPhase.Repair,
            var (_, own) => own,
        };

    private static string? TitleOf(StepPhase? purpose) =>
        purpose switch
        {
            StepPhase.Check => T("Check the cluster"),
            StepPhase.BackUp => T("Back up the data"),
            StepPhase.Prepare => T("Prepare hosts"),
            StepPhase.Install => T("Install the package"),
            StepPhase.Init => T("Start the first master"),
            StepPhase.JoinMasters => T("Join masters"),
            StepPhase.JoinWorkers => T("Join workers"),
            StepPhase.Drain => T("Drain nodes"),
            StepPhase.Remove => T("Remove from the cluster"),
            StepPhase.Clean => T("Clean hosts"),
            StepPhase.Repair => T("Repair nodes"),
            StepPhase.Restore => T("Restore the data"),
            StepPhase.Renew => T("Renew certificates"),
            StepPhase.UpgradeMasters => T("Upgrade masters"),
            StepPhase.UpgradeWorkers => T("Upgrade workers"),
            StepPhase.MaintainMasters => T("Maintain masters"),
            StepPhase.MaintainWorkers => T("Maintain workers"),
            StepPhase.ConfigureMasters => T("Configure masters"),
            StepPhase.ConfigureNodes => T("Configure nodes"),
            StepPhase.Store => T("Store the settings"),
            StepPhase.Verify => T("Verify the result"),
            StepPhase.AddOns => T("Apply add-ons"),
            _ => null,
        };
}
