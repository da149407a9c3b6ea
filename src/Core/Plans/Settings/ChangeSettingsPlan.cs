using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Changes the settings of a cluster. kubeadm's ConfigMaps come after the nodes, so that no join or upgrade gets a setting with which a
/// component did not start.
/// </summary>
public static class ChangeSettingsPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="clusterId">ID of the cluster.</param>
    /// <param name="change">The settings before and after it.</param>
    /// <param name="etcd">The members of etcd. The master of the leader comes last.</param>
    /// <param name="edits">What happens to edits by hand.</param>
    /// <param name="package">The cluster's package, if a firewall changes or an add-on is installed.</param>
    /// <param name="network">What the cluster needs for other metrics or addresses.</param>
    /// <exception cref="ConflictException">A member is unhealthy, so nothing can restart on another master.</exception>
    public static Plan Build(
        Guid clusterId,
        SettingsChange change,
        IReadOnlyList<EtcdMemberState> etcd,
        EditHandling? edits = null,
        OfflinePackage? package = null,
        NetworkNeeds? network = null
    )
    {
        network ??= NetworkNeeds.None;
        var masters = change.After.ControlPlane.OrderBy(m => etcd.Any(e => e.Leader && e.Member.Serves(m.Address))).ToList();
        var restarted = masters.SelectMany(m => ChangedComponents.On(m, change)).ToList();
        var restartsPods = restarted.Count > 0 || edits?.Undone.Any(d => d.IsCopy) == true;
        if (restartsPods && etcd.FirstOrDefault(e => !e.Member.Healthy) is { } unhealthy)
        {
            throw new ConflictException(PlanMessages.EtcdMemberUnhealthy(unhealthy.Member));
        }

        if (etcd.Count > 0 && masters.Find(m => change.Rewrites(m) && !etcd.Any(e => e.Member.Serves(m.Address))) is { } absent)
        {
            throw new ConflictException(ChangeSettingsMessages.MasterAbsent(absent.HostName));
        }

        var plan = new PlanBuilder(new PlanInput(clusterId, change.After, package));
        plan.ChangeRegistries(change);
        plan.Then().CheckEdits(edits, change.After.Members.Where(change.Rewrites).Union([masters[0]]));
        plan.StoreEdits(edits, masters[0]);
        plan.MoveStrayManifests(edits);
        plan.OpenFirewalls(network);
        // API servers that verify kubelets could otherwise read no logs.
        plan.Then()
            .Run(new IssueKubeletCertificates())
            .On(change.After.Members)
            .OneByOne()
            .When(change is { Before.Hardening: null, After.Hardening: not null });
        plan.IntroduceKey(change);
        plan.ConfigureMasters(masters, change, edits: edits);
        plan.Then().Run(new RewriteSecrets()).On(masters[0]).OneByOne().When(change.RewritesSecrets);

        plan.Then().CheckEdits(edits, change.After.Workers.Where(change.Rewrites)).Suffixed("-workers").When(restarted.Count > 0);
        plan.ConfigureKubelets(change);
        plan.ConfigureKubeadmAddOns(masters[0], change);
        plan.Then().SwitchWorkloads(change.After.ControlPlane, when: change.After.WorkloadsOnMasters != change.Before.WorkloadsOnMasters);
        plan.SwitchGateway(change.Before);
        plan.SwitchGatewayMetrics(masters[0], change);
        plan.ConfigureMetalLb(masters[0], change, network);

        plan.Then()
            .Run(new StoreSettings(), new EarlierSettings(EffectiveConfiguration.Of(change.Before)))
            .On(change.After.ControlPlane.First());
        plan.ThenSpreadDns().When(KubeadmAddOnStages.Targets(KubeadmAddOn.CoreDns, change).Count > 0);

        var pauses =
            (masters.Count < 3 && restarted.Contains(ChangedComponents.Etcd))
            || (masters.Count == 1 && restarted.Contains(ChangedComponents.ApiServer));
        List<Message> warnings =
        [
            .. KubeadmAddOnStages.Warnings(change.Before, change.After),
            .. MasterWorkloadStages.Warnings(change.Before, change.After),
            .. NetworkStages.MetricsWarnings(change.Before, change.After),
        ];
        if (pauses)
        {
            warnings.Add(ChangeSettingsMessages.ApiPauses);
        }

        if (edits?.Notice is { } notice)
        {
            warnings.Add(notice);
        }

        var warning = warnings.Count > 0 ? Message.Join("\n", warnings) : null;
        return plan.Build(ChangeSettingsMessages.Title(change.After)) with { Warning = warning };
    }

    /// <summary>The stages with which a repair completes a change of the hardening, the audit log or the encryption.</summary>
    internal static void CompleteSettings(this PlanBuilder plan, SettingsChange change)
    {
        var responding = change.After.Members.Where(m => !change.After.HasMissedSettings(m)).ToList();
        var masters = responding.Masters();
        change = change with { After = change.After with { Members = responding } };
        plan.Then().Run(new IssueKubeletCertificates()).On(responding).OneByOne().Suffixed("-of-all");
        plan.IntroduceKey(change);
        plan.ConfigureMasters(masters, change);
        plan.Then().Run(new RewriteSecrets()).On(masters[0]).OneByOne().When(change.RewritesSecrets);
        plan.ConfigureKubelets(change, "-of-all");
        plan.Then().Run(new StoreSettings(), new EarlierSettings(EffectiveConfiguration.Of(change.Before))).On(masters[0]);
        plan.Then();
    }

    /// <summary>Changes one master at a time. If clients would notice it, the workers' load balancers skip that master.</summary>
    /// <param name="masters">All masters, in order.</param>
    /// <param name="change">The settings before and after this round.</param>
    /// <param name="round">The beginning of the stages' keys, if the plan has several rounds.</param>
    /// <param name="edits">What happens to edits by hand.</param>
    internal static void ConfigureMasters(
        this PlanBuilder plan,
        IReadOnlyList<ClusterMember> masters,
        SettingsChange change,
        string round = "",
        EditHandling? edits = null
    )
    {
        var turns = masters.Select(m => (Master: m, Components: ChangedComponents.On(m, change))).ToList();
        var before = EffectiveConfiguration.Of(change.Before);
        var after = EffectiveConfiguration.Of(change.After);
        var listsWithAll = round + "lists-with-all";
        plan = plan.For(new PlanInput(plan.Input.ClusterId, change.After, null));
        plan.Then().StageFiles(masters, change).Named(round + "master-files");
        foreach (var (master, components) in turns.Where(t => t.Components.Count > 0))
        {
            plan.Then().CheckEdits(edits, [master]).InTurnOf(master).When(master != masters[0]);
            var isNoticed = components.Any(RenewableCertificate.IsNoticed);
            plan.Then().Unlist(master, $"{round}lists-without-{master.HostName}", when: isNoticed).UndoneBy(listsWithAll);
            var configure = plan.Then().Run(new ConfigureControlPlane(), new ControlPlaneChange(before, after, components));
            configure.Named(round + "configure-control-plane").InTurnOf(master);
        }

        plan.Then().ListAllMasters().Named(listsWithAll).When(turns.Exists(t => t.Components.Any(RenewableCertificate.IsNoticed)));
        foreach (var component in turns.SelectMany(t => t.Components, (t, c) => (t.Master, c)).GroupBy(r => r.c, r => r.Master))
        {
            plan.Restarts(ChangeSettingsMessages.Restart(component.Key, [.. component]));
        }
    }
}
