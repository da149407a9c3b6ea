using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Restores a backup. Masters that are kept only get other data, all at once. If there are none, one is built from the backup. All other
/// nodes then join as they would join any cluster.
/// </summary>
public static class RestorePlan
{
    // Every node runs the pod network, so more sources would add no images.
    private const int MaxSources = 5;

    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster after the restore. Kept masters come first.</param>
    /// <param name="present">The cluster before it.</param>
    /// <param name="then">The cluster in the backup.</param>
    /// <param name="nodes">What happens to each node.</param>
    public static Plan Build(PlanInput input, ClusterSpec present, Backup backup, ClusterSpec then, RestoredNodes nodes)
    {
        var spec = input.Spec;
        var kept = nodes.Kept.Masters();
        var first = spec.ControlPlane.First();
        List<ClusterMember> built = kept.Count > 0 ? [] : [first];
        List<ClusterMember> starting = [.. kept, .. built];
        var bare = spec.Members.Where(m => nodes.Added.Contains(m) || nodes.Cleaned.Contains(m)).ToList();
        var joining = bare.Except(built).ToList();
        var source = new RestoreSource(backup.Id, PrepareRestoredData.PeersOf(starting));

        var plan = new PlanBuilder(input);
        plan.Run(new ClaimFromOtherPanel()).On(nodes.Foreign);
        plan.Run(new ClaimHost()).On(nodes.Added).Named("claim-new-hosts");
        var fresh = nodes.Added.ExceptBy(nodes.Cleaned.Select(m => m.HostId), m => m.HostId).ToList();
        var renewed = bare.Except(fresh).ToList();
        // Hosts are prepared before the backup, which would otherwise age meanwhile. If no node joins, the plan has no package.
        if (bare.Count > 0)
        {
            plan.Ahead().Prepare(fresh);
            plan.SendPackageAhead(renewed, nodes.WithRoom);
        }

        var apart = KeptEtcdData.BeforeRestore(spec);
        plan.Run(new CheckRoomForEtcd(), apart).On(nodes.Stopped).When(nodes.KeepsDataApart);
        if (nodes.WithQuorum is { } master)
        {
            // The images are copied while the old masters still have them.
            plan.Then().Ahead().CopyImages([master], fresh);
            var running = new PlanInput(input.ClusterId, spec with { Runtime = present.Runtime }, null);
            plan.For(running).BackUp(new(BackupOrigin.BeforeRestore, present), master);
        }

        plan.Then().Run(new PrepareRestoredData(), source).On(kept);
        plan.Then().Run(new StopForRestore(), nodes.KeepsDataApart ? apart : null).On(nodes.Stopped);
        plan.AdmitInFirewalls(nodes.Kept).When(bare.Count > 0);
        if (built.Count > 0)
        {
            plan.Then().Renew(nodes.Cleaned, renewed);
            plan.Run(new WriteFilesOfBackup(), source).On(bare.Masters());
            plan.Run(new BuildMaster(), source with { ServerNames = nodes.ServerNames }).On(built);
            plan.Run(new PrepareRestoredData(), source).On(built);
        }
        else
        {
            plan.Then();
        }

        plan.Run(new StartRestored()).On(starting).AtOnce(starting.Count);
        plan.Run(new AdmitAdminGroup()).On(first).When(!spec.IsSimulator);
        plan.Run(new UnbindRevoked()).On(first).Optional().When(!spec.IsSimulator);

        // Kubeconfigs are bound now and again at the end, because an admission webhook can refuse that until its pods run.
        plan.Run(new BindKubeconfigs()).On(first).Optional();
        // Before any pod is replaced.
        plan.Run(new KeepPodsAdmitted(), nodes.PrivilegedNamespaces).On(first).Optional().When(HardenedSettings.EnforcesBaseline(spec));
        var started = plan.For(new PlanInput(input.ClusterId, spec with { Members = [.. starting, .. spec.Workers] }, null));
        // The backup can be from before an extension of the CAs, and its CAs can have expired.
        plan.Run(new PublishAuthority()).On(first).Optional();
        plan.Then().Run(new CopyAuthorities(), first).On(nodes.Kept.Workers()).Optional().When(built.Count > 0);
        started.Then().UpdateLoadBalancers(BackupPlanMessages.ListRestoredMasters).On(nodes.Kept.Workers()).Named("lists-of-restored");
        plan.Run(new RestartKubelet()).On(nodes.Kept.Workers()).Optional();
        plan.Then().Run(new RenewPodAddresses(), new RenewPodAddresses.Since(backup.TakenAt)).On(nodes.Kept).Optional();

        // A built master takes over the Node with its name.
        var staying = spec.Members.Except(joining).Select(m => m.NodeName);
        plan.Then()
            .Run<IReadOnlyList<ClusterMember>>(new ReconcileRestored(), [.. then.Members.ExceptBy(staying, m => m.NodeName)])
            .On(first);

        if (then.Adopted is not null && spec.TakenOver is not null)
        {
            plan.StoreTakeOverAgain(first);
        }

        // Commands for a master run on another one, and the last is the one that may not have joined yet.
        var stored = new EarlierSettings(built.Count > 0 ? null : EffectiveConfiguration.Of(then));
        plan.Then().Run(new StoreSettings(), stored).On(spec.ControlPlane.Last()).When(spec.Adopted is null);
        if (built.Count == 0)
        {
            var names = then.OutsideNames();
            plan.Then().Run(new UpdateApiServerNames(), names).On(first).When(!spec.OutsideNames().SequenceEqual(names));
            plan.Run(new UpdateEtcdQuotaConfiguration()).On(first).When(spec.EtcdQuotaGiB != then.EtcdQuotaGiB);
        }

        // The backup can be from a time when no node could join. Commands for the last master run on one that has started.
        plan.Then().AllowJoins([spec.ControlPlane.Last()]).When(joining.Count > 0);
        if (built.Count == 0)
        {
            plan.Then().Renew(nodes.Cleaned, renewed);
        }

        plan.Then().CopyImages([first, .. nodes.Kept.Union(renewed).Except([first]).Take(MaxSources)], bare);
        plan.Then().JoinMasters(joining.Masters());
        plan.Then().Run(new RegisterNode()).On(built);
        // The Nodes of the started masters have the taints of the backup again.
        plan.SwitchWorkloads(starting, when: spec.WorkloadsOnMasters != then.WorkloadsOnMasters);

        // Side by side, because the verification of a master waits for cluster DNS, which may run only on workers.
        plan.JoinWorkers(bare.Workers());
        plan.CompleteMasters(bare.Masters(), nodes.Kept);
        plan.Then().Run(new RewriteSecrets()).On(first).OneByOne().When(spec.EncryptsSecrets && !then.EncryptsSecrets);
        plan.Harden([.. kept, .. nodes.Kept.Workers()]).Suffixed("-restored");
        plan.Run(new VerifyNode()).On([.. kept, .. nodes.Kept.Workers()]).Named("verify-restored");
        plan.Then().Run(new BindKubeconfigs()).On(first).Suffixed("-again");
        plan.Run(new UnbindRevoked()).On(first).Suffixed("-again").When(!spec.IsSimulator);
        plan.Run(new FinishRejoin()).On(renewed);
        plan.FreeDisks(bare);
        plan.ThenShareAmongRemaining(SharedIp.Api).When(bare.Masters().Count == 0);
        plan.ThenAddTo(SharedIp.Gateway, bare);
        plan.ThenShareAmongRemaining(SharedIp.Gateway).When(!bare.Exists(m => SharedIp.Gateway.IsSharedBy(spec, m)));
        plan.ThenPublishGatewayIp();
        plan.Then()
            .Run(new ConfigureAddressPool(), new AddressPoolOptions(Replace: true))
            .On(first)
            .Optional()
            .When(MetalLb.RangesDiffer(then, spec));
        plan.ThenPruneFirewalls();
        plan.ThenSpreadDns();
        return plan.Build(BackupPlanMessages.Restore(spec.Name, backup.TakenAt.ToUniversalTime()));
    }

    // Hosts copy one by one, because a source has one file for its export. If the copy fails, a node can still pull the images.
    private static void CopyImages(this PlanBuilder plan, IReadOnlyList<ClusterMember> sources, List<ClusterMember> hosts) =>
        plan.Run(new CopyImagesOfNodes(), sources).On(hosts).OneByOne().Optional();

    // A node cannot go back to an older version, and its pod network would keep addresses that the restored data gives to another node.
    private static void Renew(this PlanBuilder plan, IReadOnlyList<ClusterMember> cleaned, List<ClusterMember> rejoining)
    {
        // Without such nodes, the plan may have no package.
        if (cleaned.Count == 0)
        {
            return;
        }

        var leaving = cleaned.ExceptBy(rejoining.Select(m => m.HostId), m => m.HostId).ToList();
        plan.Run(new CleanHost(cleaned)).On(leaving);
        plan.Run(new ResetNode(cleaned)).On(cleaned.Except(leaving));
        plan.Run(new ClaimHost()).On(rejoining);
        plan.PrepareAgain(rejoining);
    }
}
