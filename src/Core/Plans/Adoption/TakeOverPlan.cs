using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Gives an adopted cluster what the panel's own clusters have. The new endpoint first gets into the certificates, then works on every
/// node, and only then do kube-proxy and joins use it. No API server, etcd or workload restarts.
/// </summary>
public static class TakeOverPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster after the take-over.</param>
    /// <param name="found">The cluster before it.</param>
    /// <param name="edits">The owner's flags and other edits, which become settings.</param>
    public static Plan Build(PlanInput input, FoundOnNodes found, EditHandling edits)
    {
        var spec = input.Spec;
        var all = spec.Members;
        var masters = spec.Members.Masters();
        var workers = spec.Members.Workers();
        var plan = new PlanBuilder(input);
        // The backup needs the tools.
        plan.Run(new InstallTools()).On(all);
        plan.For(new(input.ClusterId, found.Adopted, null)).BackUp(new(BackupOrigin.BeforeTakeOver, found.Adopted), masters[0]);
        plan.Run(new RecordNode()).On(all);
        plan.Run(new HoldSystemPackages()).On(all);
        plan.Run(new ConfigureKernel()).On(all);
        plan.Run(new DisableSwap()).On(all.ExceptBy(found.WithSwap, m => m.HostId));

        var withOldNames = spec with { ExtraSans = [.. spec.ExtraSans, .. found.ServerNames] };
        plan.For(new(input.ClusterId, withOldNames, null)).Then().Run(new UpdateApiServerNames()).On(masters[0]);
        var renewal = new CertificateRenewal(["apiserver"], NewSans: true) { WithoutRestart = spec.Version.IsAtLeast(1, 17) };
        plan.Then().Run(new RenewMasterCertificates(), renewal).On(masters).OneByOne();

        // In IPVS mode, kube-proxy deletes the load balancer's rules until it knows the virtual IP.
        plan.StoreEdits(edits with { Values = [.. edits.Values, .. ProxyValues(spec)] }, masters[0]);
        plan.Then().AwaitProxy(masters[0]).Suffixed("-first");

        plan.Then().Run(new ConfigureApiServerName()).On(masters).StartsWave(new(1, 1)).Suffixed("-masters");
        plan.Run(new TakeOverKubelet()).On(masters).Suffixed("-masters");
        plan.Run(new UseOwnApiServer()).On(masters);
        plan.Run(new IssueKubeletCertificates()).On(masters).Suffixed("-masters");

        IStep first = found.Adopted.VirtualIp.Length > 0 ? new StopLvscare() : new InstallLoadBalancer();
        plan.Then().Run(first).On(workers).StartsWave(WorkerWave.TenthOf(workers.Count));
        plan.Run(new InstallLoadBalancer()).On(workers).When(first is StopLvscare);
        plan.Run(new ConfigureApiServerName()).On(workers);
        plan.Run(new TakeOverKubelet()).On(workers);
        plan.Run(new IssueKubeletCertificates()).On(workers);

        plan.StoreEndpoint(masters[0]);
        plan.Then().AwaitProxy(masters[0]);
        plan.Then().Run(new VerifyNode()).On(all);
        plan.Then().Run(new VerifyCluster()).On(masters[0]).OneByOne();
        plan.Restarts(ChangeSettingsMessages.Restart("kubelet", all));
        return plan.Build(TakeOverMessages.Title(spec.Name));
    }

    /// <summary>After a restore of data from before the take-over. The nodes keep the panel's layout.</summary>
    internal static void StoreTakeOverAgain(this PlanBuilder plan, ClusterMember master)
    {
        plan.Then().Run(new UpdateApiServerNames()).On(master).Suffixed("-of-take-over");
        plan.Store(ProxyValues(plan.Input.Spec)).On(master).Suffixed("-of-kube-proxy");
        plan.StoreEndpoint(master);
    }

    private static void StoreEndpoint(this PlanBuilder plan, ClusterMember master)
    {
        string[] fields = ["controlPlaneEndpoint", "certificateValidityPeriod", "caCertificateValidityPeriod"];
        plan.Then().Store(ValuesIn(Difference.ClusterMap, plan.Input.Spec, fields)).On(master).Suffixed("-of-kubeadm");
        plan.Run(new StoreEndpoint()).On(master);
    }

    private static StageBuilder Store(this PlanBuilder plan, IReadOnlyList<MapValue> values) =>
        plan.Run(new StoreEdits(), values).Titled(TakeOverMessages.StoreValues);

    private static StageBuilder AwaitProxy(this PlanBuilder plan, ClusterMember master) =>
        plan.Run(new AwaitKubeProxy()).On(master).When(!plan.Input.Spec.WithoutKubeProxy);

    private static List<MapValue> ProxyValues(ClusterSpec spec) => ValuesIn(Difference.ProxyMap, spec, "mode", "ipvs.excludeCIDRs");

    // The values that the panel would write into these fields for a new cluster. Skips fields that its version lacks.
    private static List<MapValue> ValuesIn(string map, ClusterSpec spec, params string[] fields)
    {
        var document = ConfigurationText
            .Read(InitConfiguration.Text(spec, spec.ControlPlane.First(), repository: ""))
            .Single(d => d.Find("kind")?.Value == Difference.Maps[map].Kind);
        return
        [
            .. from name in fields
            let value = document.Find(name)
            where value is not null
            select MapValue.Of(new(map, name.Split('.'), null, null, null), value),
        ];
    }
}
