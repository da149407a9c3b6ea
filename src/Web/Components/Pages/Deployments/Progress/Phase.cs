using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Web.Components.Pages.Deployments.Progress;

/// <summary>Consecutive stages with one purpose. Phases follow from the keys of steps, so old plans have them too.</summary>
public sealed record Phase(string Title, IReadOnlyList<Stage> Stages)
{
    // So few stages need no summary.
    private const int Few = 6;

    private enum Purpose
    {
        Check,
        BackUp,
        Prepare,
        Install,
        Init,
        JoinMasters,
        JoinWorkers,
        Drain,
        Remove,
        Clean,
        Repair,
        Restore,
        Renew,
        UpgradeMasters,
        UpgradeWorkers,
        MaintainMasters,
        MaintainWorkers,
        ConfigureMasters,
        ConfigureNodes,
        Store,
        Verify,
        AddOns,
    }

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

        var phases = new List<(Purpose? Purpose, List<Stage> Stages)>();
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
    private static Purpose?[] Purposes(IReadOnlyList<Stage> stages, DeploymentKind kind)
    {
        var purposes = new Purpose?[stages.Count + 1];
        var workFollows = false;
        for (var i = stages.Count - 1; i >= 0; i--)
        {
            var preparesNext = stages[i].Step is "load-balancer" or "check-edits" or "check-settings" or "store-edits";
            var purpose = preparesNext ? purposes[i + 1] : PurposeOf(stages[i], kind);
            purposes[i] = purpose == Purpose.Verify && (workFollows || preparesNext) ? null : purpose;
            workFollows |= purpose is not (null or Purpose.Verify or Purpose.AddOns);
        }

        return purposes;
    }

    private static Purpose? PurposeOf(Stage stage, DeploymentKind kind) =>
        (stage.Step, kind) switch
        {
            (_, DeploymentKind.MaintainNodes) => stage.Hosts.Any(h => h.Member.Role == NodeRole.ControlPlane)
                ? Purpose.MaintainMasters
                : Purpose.MaintainWorkers,
            ("verify-node" or "verify-cluster" or "verify-upgrade", _) => Purpose.Verify,
            (_, DeploymentKind.RepairNodes) => Purpose.Repair,
            ("upgrade-check-cluster", _) => Purpose.Check,
            ("save-backup" or "upgrade-snapshot", _) => Purpose.BackUp,
            ("claim-host" or "take-over-node", _) or ("clean-host" or "send-package", DeploymentKind.Restore) => Purpose.Prepare,
            ("send-package", _) => Purpose.Install,
            ("kubeadm-init", _) => Purpose.Init,
            ("join-control-plane", _) => Purpose.JoinMasters,
            ("join-worker", _) => Purpose.JoinWorkers,
            ("snapshot-etcd" or "drain-node" or "clean-host", DeploymentKind.ReplaceMaster) or ("remove-etcd-member", _) => Purpose.Remove,
            ("drain-node", DeploymentKind.RemoveNodes) => Purpose.Drain,
            ("clean-host", _) => Purpose.Clean,
            ("prepare-restored-data" or "build-master" or "start-restored" or "restore-etcd", _) => Purpose.Restore,
            ("renew-certificates", _) => Purpose.Renew,
            ("configure-upgrade" or "upgrade-control-plane", _) => Purpose.UpgradeMasters,
            ("enter-maintenance", DeploymentKind.UpgradeCluster) => Purpose.UpgradeWorkers,
            ("configure-control-plane" or "master-files", DeploymentKind.ChangeSettings) => Purpose.ConfigureMasters,
            ("configure-kubelet" or "registries", DeploymentKind.ChangeSettings) => Purpose.ConfigureNodes,
            ("store-settings", DeploymentKind.ChangeSettings) => Purpose.Store,
            ("add-on", _) or ("configure-kubeadm-add-on", DeploymentKind.ChangeSettings) => Purpose.AddOns,
            _ => null,
        };

    private static string? TitleOf(Purpose? purpose) =>
        purpose switch
        {
            Purpose.Check => T("Check the cluster"),
            Purpose.BackUp => T("Back up the data"),
            Purpose.Prepare => T("Prepare hosts"),
            Purpose.Install => T("Install the package"),
            Purpose.Init => T("Start the first master"),
            Purpose.JoinMasters => T("Join masters"),
            Purpose.JoinWorkers => T("Join workers"),
            Purpose.Drain => T("Drain nodes"),
            Purpose.Remove => T("Remove from the cluster"),
            Purpose.Clean => T("Clean hosts"),
            Purpose.Repair => T("Repair nodes"),
            Purpose.Restore => T("Restore the data"),
            Purpose.Renew => T("Renew certificates"),
            Purpose.UpgradeMasters => T("Upgrade masters"),
            Purpose.UpgradeWorkers => T("Upgrade workers"),
            Purpose.MaintainMasters => T("Maintain masters"),
            Purpose.MaintainWorkers => T("Maintain workers"),
            Purpose.ConfigureMasters => T("Configure masters"),
            Purpose.ConfigureNodes => T("Configure nodes"),
            Purpose.Store => T("Store the settings"),
            Purpose.Verify => T("Verify the result"),
            Purpose.AddOns => T("Apply add-ons"),
            _ => null,
        };
}
