using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Repairs nodes. Its steps change only what is wrong.</summary>
public static class RepairNodesPlan
{
    /// <summary>Computes the plan.</summary>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> nodes, EditHandling? edits = null, RepairNeeds? needs = null)
    {
        needs ??= new([]);
        var plan = new PlanBuilder(input);
        // This step comes first because it refuses hosts that never joined. They have no record of their original state.
        plan.Run(new StartNodeServices()).On(nodes);

        // Early, because the address can belong to another machine by now.
        foreach (var stray in needs.StrayAddresses.GroupBy(s => s.Ip, s => s.Node))
        {
            plan.Run(new RemoveFloatingIp(stray.Key)).On(stray);
        }

        // Most repairs need no tools, so a disk that is too full for the tools must not stop the plan.
        plan.Run(new InstallTools()).On(nodes).Optional();
        plan.ReplaceAdminKubeconfig(needs.WithRevokedAdmin, withNewGroup: false);
        plan.Correct<SwapPart>(needs);
        plan.Correct<HostnamePart>(needs);
        plan.Repair<RuntimePart>(nodes);
        plan.BringImagesBack(needs.WithoutImages);

        plan.Correct<ContainerdSettingsPart>(needs);
        plan.Correct<FirewallPart>(needs, needs.WithoutFirewallRules);
        plan.Run(new ListMembersInFirewall()).On(needs.WithOtherMembers);
        plan.Correct<ForwardingPart>(needs);
        plan.Run(new FreePodAddresses()).On(needs.LeakingAddresses);
        plan.Run(new IssueKubeletCertificates(), new CertificateRenewal([RenewableCertificate.Kubelet]))
            .On(needs.ExpiredKubelets)
            .Suffixed("-expired");
        plan.Correct<KubeletStatePart>(needs);
        plan.Repair<KubeletPart>(nodes);
        // A master that lacks a change of settings does not have its files either.
        var asBefore = plan.For(input.With(needs.Settings?.Before ?? input.Spec));
        asBefore.Repair<MasterFilesPart>(nodes);
        plan.Repair<EtcdPart>(nodes);
        plan.Repair<ControlPlanePart>(nodes);
        plan.Run(new ConfigureKernel()).On(nodes);
        plan.Run(new ConfigureApiServerName()).On(nodes);
        plan.Repair<BalancerPart>(nodes);
        plan.Run(new InstallLoadBalancer()).On(nodes.Workers());
        plan.Run(new AwaitRepair()).On(nodes);
        plan.Run(new RegisterNode()).On(nodes);
        plan.Label(nodes);
        plan.AllowJoins(nodes);
        // If a deployment was stopped after a join, clients on the master still use another API server.
        plan.Run(new UseOwnApiServer()).On(nodes.Masters());
        plan.Run(new IssueKubeletCertificates()).On(nodes);
        plan.RepairRegistries(nodes, needs);
        plan.Harden(nodes);
        plan.Run(new ConfigureKubelet(), new EarlierSettings(null) { KeepsCopy = true })
            .On(needs.WithoutSettings)
            .OneByOne()
            .Suffixed("-missed");
        plan.Run(new LoadImages())
            .On(input.Spec.Images is not null ? nodes : needs.WithOtherImages)
            .AtOnce(5)
            .Optional()
            .When(!needs.LeavesImages);
        plan.Repair<KubeProxyPart>(nodes);
        plan.Repair<PodResolverPart>(nodes);
        plan.Repair<PodNetworkPart>(nodes);
        plan.Repair<DnsPart>(nodes);
        plan.Repair<GatewayPortsPart>(nodes);
        var addOns = new AddOnsPart { Lacking = needs.LackingObjects };
        plan.Run(new RepairPart(addOns)).On(nodes).OneByOne().When(AllParts.Has(input.Spec, input.Spec.ControlPlane.First(), addOns));
        plan.Repair<AddressPoolPart>(nodes);
        plan.Repair<KeepalivedPart>(nodes);
        foreach (var ip in SharedIp.All.Except(needs.LeftAddresses))
        {
            plan.Share(ip, nodes).Optional(false);
        }

        plan.Repair<AddressPart>(nodes);
        if (needs.Settings is { } unfinished)
        {
            plan.StoreEdits(edits, nodes[0]);
            plan.CompleteSettings(unfinished);
        }

        plan.Run(new VerifyKubeletPort()).On(nodes);
        plan.Run(new TestParts(endsRepair: true)).On(nodes);
        plan.Run(new VerifyNode()).On(nodes);
        plan.ThenSpreadDns();
        plan.ThenJudge(nodes, needs.Tester, changesMembers: false);

        // Last, so that a repair that fails leaves no edit in kubeadm's ConfigMaps.
        plan.StoreEdits(needs.Settings is null ? edits : null, nodes[0]);
        return plan.Build(PlanMessages.RepairNodes(nodes, input.Spec));
    }

    /// <summary>Computes the plan that updates the load balancers of workers that were unreachable while the masters changed.</summary>
    public static Plan BuildForLists(PlanInput input, IReadOnlyList<ClusterMember> workers)
    {
        var plan = new PlanBuilder(input);
        plan.UpdateLoadBalancers(PlanMessages.UpdateReturnedWorkers).On(workers);
        return plan.Build(PlanMessages.UpdateLoadBalancers(workers, input.Spec));
    }

    private static void RepairRegistries(this PlanBuilder plan, IReadOnlyList<ClusterMember> nodes, RepairNeeds needs)
    {
        plan.Run(new ConfigureRegistries()).On(Needing(PullSetting.Registries)).OneByOne();
        plan.Run(new ConfigureImageProxy()).On(Needing(PullSetting.Proxy)).OneByOne();

        IEnumerable<ClusterMember> Needing(PullSetting setting) =>
            (setting.IsIn(plan.Input.Spec) ? nodes : needs.WithoutSettings).Where(_ => !needs.LeftAlone.Contains(setting));
    }

    // The input has a package only if a node needs it.
    private static void BringImagesBack(this PlanBuilder plan, IReadOnlyList<ClusterMember> nodes)
    {
        if (nodes.Count > 0)
        {
            plan.SendPackageTo(nodes, withPrograms: false);
            plan.Run(new ImportImages()).On(nodes);
            plan.FreeDisks(nodes);
        }
    }

    private static void Correct<T>(this PlanBuilder plan, RepairNeeds needs, params IReadOnlyList<ClusterMember> others)
        where T : SettingPart, new() => plan.Run(new T().Correction!).On(needs.Failing<T>().Union(others));

    private static void Repair<T>(this PlanBuilder plan, IReadOnlyList<ClusterMember> nodes)
        where T : NodePart
    {
        foreach (var part in AllParts.InOrder.OfType<T>())
        {
            // Nodes are repaired one by one, so that no two masters or holders of an address restart together.
            plan.Run(new RepairPart(part)).On(nodes.Where(node => AllParts.Has(plan.Input.Spec, node, part))).OneByOne();
        }
    }
}
