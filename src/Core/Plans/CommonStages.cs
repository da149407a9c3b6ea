using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Stages that several plans have.</summary>
internal static class CommonStages
{
    private const string ListsWithAll = "lists-with-all";

    public static List<ClusterMember> Masters(this IEnumerable<ClusterMember> nodes) =>
        [.. nodes.Where(n => n.Role == NodeRole.ControlPlane)];

    public static List<ClusterMember> Workers(this IEnumerable<ClusterMember> nodes) => [.. nodes.Where(n => n.Role == NodeRole.Worker)];

    /// <summary>Gives claimed hosts all that they need before they join. Returns the stage that sends the package.</summary>
    public static StageBuilder Prepare(this PlanBuilder plan, params IReadOnlyList<ClusterMember> hosts)
    {
        var send = plan.ConfigureAndSend(hosts);
        plan.Install(hosts);
        return send;
    }

    /// <summary>Prepares hosts after <see cref="ResetNode"/>. <see cref="FinishRejoin"/> must follow their verification.</summary>
    public static void PrepareAgain(this PlanBuilder plan, params IReadOnlyList<ClusterMember> hosts)
    {
        plan.ConfigureAndSend(hosts);
        // After a change of the runtime, the package of a backup's version can have the other one.
        if (plan.Input.Package.Manifest.Runtime == plan.Input.Spec.Runtime)
        {
            plan.Run(new HealRuntime()).On(hosts);
            plan.SendPackageTo(hosts).Named("send-images").Titled(CleanupMessages.SendImagesTitle);
        }

        plan.Install(hosts);
        plan.Run(new KeepKubeletFlags()).On(hosts);
    }

    private static StageBuilder ConfigureAndSend(this PlanBuilder plan, IReadOnlyList<ClusterMember> hosts)
    {
        plan.Run(new MountDataDirectory()).On(hosts).When(plan.Input.Spec.DataDirectory is not null);
        plan.Run(new ConfigureKernel()).On(hosts);
        plan.Run(new DisableSwap()).On(hosts);
        plan.Run(new OpenFirewall()).On(hosts);
        plan.Run(new ConfigureApiServerName()).On(hosts);
        return plan.SendPackageTo(hosts);
    }

    private static void Install(this PlanBuilder plan, IReadOnlyList<ClusterMember> hosts)
    {
        // Before the runtime starts, which spares a restart.
        plan.WriteProxy(hosts);
        plan.Run(new InstallContainerRuntime()).On(hosts);
        plan.Run(new InstallKubernetes()).On(hosts);
        plan.Run(new ImportImages()).On(hosts);
        plan.LoadImages(hosts);
        plan.WriteRegistries(hosts);
        plan.WriteFiles(hosts);
    }

    /// <summary>Before hosts join. A node that does not respond causes a warning, and is repaired when it returns.</summary>
    public static StageBuilder AdmitInFirewalls(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new ListMembersInFirewall()).On(nodes).Optional().When(plan.Input.Spec.Adopted is null);

    /// <summary>After hosts have left, or may have been skipped instead of joining.</summary>
    public static StageBuilder ThenPruneFirewalls(this PlanBuilder plan) =>
        plan.Then().AdmitInFirewalls(plan.Input.Spec.Members).Suffixed("-at-end");

    /// <summary>Before a node takes pods, which could not start without the owner's images.</summary>
    public static StageBuilder LoadImages(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new LoadImages()).On(nodes).AtOnce(5).When(plan.Input.Spec.Images is not null);

    /// <summary>Sends to few hosts at once, because they share the panel's network.</summary>
    public static StageBuilder SendPackageTo(this PlanBuilder plan, IEnumerable<ClusterMember> hosts, bool withPrograms = true) =>
        plan.Run(new SendPackage(withPrograms)).On(hosts).AtOnce(5);

    /// <summary>
    /// Before hosts are cleaned to join again, because the package can fail. <see cref="Prepare"/> later sends only what they still lack.
    /// </summary>
    public static void SendPackageAhead(this PlanBuilder plan, IEnumerable<ClusterMember> hosts, IReadOnlyList<ClusterMember> withRoom)
    {
        plan.Run(new SplitPackage()).On(hosts.Except(withRoom)).When(plan.Input.Package.HostAddress is null);
        plan.SendPackageTo(hosts.Intersect(withRoom)).Suffixed("-before-cleaning");
    }

    /// <summary>For nodes on which no later stage needs the package's programs or images.</summary>
    public static void FreeDisks(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new DeleteStagedFiles()).On(nodes).Optional();

    /// <summary>
    /// Checks the settings that new nodes get: somebody can have edited the ConfigMaps, and flags can be older than the cluster's version.
    /// </summary>
    public static void CheckBeforeJoin(this PlanBuilder plan, params IReadOnlyList<ClusterMember> nodes) =>
        plan.Run(new CheckSettings(), SettingsCheck.Join).On(plan.Input.Spec.KubeadmConfiguration is null ? nodes.Masters() : nodes);

    /// <summary>Before hosts join, and before a node leaves to join again. The simulator has no permissions.</summary>
    public static StageBuilder AllowJoins(this PlanBuilder plan, IEnumerable<ClusterMember> hosts) =>
        plan.Run(new AllowJoins()).On(hosts.Take(1)).When(!plan.Input.Spec.IsSimulator);

    /// <summary>Hosts copy one by one, because a master exports the images. If the copy fails, a node can still pull them.</summary>
    public static PlanBuilder CopyImagesTo(this PlanBuilder plan, params IReadOnlyList<ClusterMember> hosts)
    {
        plan.Run(new CopyImages()).On(hosts).OneByOne().Optional().When(plan.Input.Spec.TakenOver is not null);
        return plan;
    }

    /// <summary>After <c>admin.conf</c> has changed. Root's kubeconfig on another tool's master can be one that its owner keeps.</summary>
    public static StageBuilder UpdateKubectl(this PlanBuilder plan) =>
        plan.Input.Spec.OtherMaker is null ? plan.Run(new ConfigureKubectl()) : plan.Run(new PassOnAdminKubeconfig()).OneByOne();

    /// <summary>Masters join one by one, because etcd accepts only one new member at a time.</summary>
    public static void JoinMasters(this PlanBuilder plan, IReadOnlyList<ClusterMember> masters)
    {
        plan.Run(new JoinControlPlane()).On(masters).OneByOne();
        plan.AfterJoinOfMasters(masters);
    }

    public static void AfterJoinOfMasters(this PlanBuilder plan, IReadOnlyList<ClusterMember> masters)
    {
        var spec = plan.Input.Spec;
        var hadOneMaster = spec.ControlPlane.Count() - masters.Count == 1;
        // Lets new leaders start at once after the second master has joined.
        plan.Run(new ReleaseExpiredLeases())
            .On(masters.Take(1))
            .OneByOne()
            .When(hadOneMaster && ReleaseExpiredLeases.IsNeeded(spec.Version));
        plan.Run(new UseOwnApiServer()).On(masters);
    }

    /// <summary>Gives nodes the labels and taints that users have chosen for them, or for all masters.</summary>
    public static StageBuilder Label(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new SetNodeLabels()).On(nodes.Where(n => MasterWorkloads.LabelsOf(plan.Input.Spec, n).Count > 0));

    /// <summary>After a change that has added nodes, moved pods or rewritten CoreDNS.</summary>
    public static StageBuilder ThenSpreadDns(this PlanBuilder plan) => plan.Then().SpreadDns();

    /// <summary>Moves CoreDNS' pods apart. The change is complete without it. In an adopted cluster, pods move only on request.</summary>
    public static StageBuilder SpreadDns(this PlanBuilder plan) =>
        plan.Run(new SpreadDnsPods())
            .On(plan.Input.Spec.ControlPlane.Take(1))
            .Optional()
            .When(SpreadDnsPods.Suits(plan.Input.Spec) && plan.Input.Spec is { Adopted: null, Members.Count: > 1 });

    /// <summary>Prevents etcd's restarts during alarms, if this version of Kubernetes causes them.</summary>
    public static StageBuilder KeepEtcdRunning(this PlanBuilder plan) =>
        plan.Run(new RelaxEtcdProbes()).OneByOne().When(plan.Input.Spec.Version.Release.RestartsEtcdOnAlarm);

    /// <summary>For workers that stay. One that does not respond causes a warning, and is repaired when it returns.</summary>
    /// <remarks>An adopted cluster keeps its own load balancing.</remarks>
    public static StageBuilder UpdateLoadBalancers(this PlanBuilder plan, Message title) =>
        plan.Run(new InstallLoadBalancer()).On(plan.Input.Spec.Workers).Titled(title).Optional().When(plan.Input.Spec.Adopted is null);

    /// <summary>
    /// Lets the load balancers skip a master until <see cref="ListAllMasters"/>, and moves the floating IP, unless it is the only master.
    /// </summary>
    public static StageBuilder Unlist(this PlanBuilder plan, ClusterMember master, string? key = null, bool when = true)
    {
        var others = plan.Input.Spec with { Members = [.. plan.Input.Spec.Members.Except([master])] };
        key ??= $"lists-without-{master.HostName}";
        var isNeeded = when && others.ControlPlane.Any();
        var stage = plan.For(new PlanInput(plan.Input.ClusterId, others, null)).UpdateLoadBalancers(PlanMessages.UnlistMaster(master));
        plan.MoveFrom(SharedIp.Api, master).Named($"floating-ip-{key}").When(isNeeded);
        return stage.Named(key).UndoneBy(ListsWithAll).When(isNeeded);
    }

    public static StageBuilder ListAllMasters(this PlanBuilder plan) =>
        plan.UpdateLoadBalancers(PlanMessages.ListAllMasters).Named(ListsWithAll).When(plan.Input.Spec.ControlPlane.Count() > 1);
}
