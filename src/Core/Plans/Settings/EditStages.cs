using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages for edits by hand.</summary>
internal static class EditStages
{
    /// <summary>True if the change writes a node's static pods or its kubelet's configuration.</summary>
    public static bool Rewrites(this SettingsChange change, ClusterMember node) =>
        KubeletStages.Changes(node, change) || (node.Role == NodeRole.ControlPlane && ChangedComponents.On(node, change).Count > 0);

    /// <summary>Comes right before the stages that write the files of these nodes.</summary>
    public static StageBuilder CheckEdits(
        this PlanBuilder plan,
        EditHandling? edits,
        IEnumerable<ClusterMember> nodes,
        bool isUpgrade = false
    )
    {
        var spec = edits?.Spec ?? plan.Input.Spec;
        var hosts = nodes.ToList();
        var places = (edits?.Known ?? []).Where(d => d.Node is null || hosts.Contains(d.Node)).Select(d => d.Place);
        var known = new KnownEdits(spec with { Members = [], Patches = null }, [.. places], isUpgrade)
        {
            Wanted = isUpgrade ? null : plan.Input.Spec with { Members = [] },
        };
        return plan.For(new PlanInput(plan.Input.ClusterId, spec, null))
            .Run(new CheckEdits(), known)
            .On(hosts)
            .MayRepeat()
            .When(edits?.Known is not null);
    }

    /// <summary>Comes before kubeadm reads its ConfigMaps. Any master does the work for the host.</summary>
    public static void StoreEdits(this PlanBuilder plan, EditHandling? edits, ClusterMember host)
    {
        if (edits is { Values.Count: > 0 })
        {
            plan.Then().For(new PlanInput(plan.Input.ClusterId, edits.Spec, null)).Run(new StoreEdits(), edits.Values).On(host).OneByOne();
            plan.Then();
            if (Steps.StoreEdits.RestartsProxy(edits.Spec, edits.Values))
            {
                plan.Restarts(KubeadmAddOn.KubeProxy.Name);
            }
        }
    }

    /// <summary>kubeadm refuses an upgrade if it does not know the tag of CoreDNS.</summary>
    public static void RevertDnsImage(this PlanBuilder plan, EditHandling? edits, ClusterMember master)
    {
        // After an edit of imageRepository, the untouched image differs too, and no node may have the expected one.
        var images = edits?.Undone.Where(d => d.IsImage && d.AddOn == KubeadmAddOn.CoreDns);
        if (images?.FirstOrDefault(d => Path.GetFileName(d.ExpectedMeaning) != Path.GetFileName(d.ActualMeaning)) is { } image)
        {
            var change = new KubeadmAddOnChange(KubeadmAddOn.CoreDns.Name) { Targets = [image.Target], Waits = true };
            var before = plan.For(new PlanInput(plan.Input.ClusterId, edits!.Spec, null));
            before.Then().Run(new ConfigureKubeadmAddOn(), change).On(master).Named("revert-coredns-image");
        }
    }

    public static void MoveStrayManifests(this PlanBuilder plan, EditHandling? edits)
    {
        const string ListsWithAll = "stray-lists-with-all";
        var strays = (edits?.Undone ?? []).Where(d => d.Target == Difference.Manifests).ToList();
        foreach (var files in strays.GroupBy(d => d.Node!))
        {
            var node = files.Key;
            plan.Then().Unlist(node, $"stray-lists-without-{node.HostName}", when: files.Any(MayRestart)).UndoneBy(ListsWithAll);
            var move = new MoveStrayManifests(files.Any(d => d.IsCopy));
            plan.Then().Run<IReadOnlyList<string>>(move, [.. files.Select(d => d.Key)]).InTurnOf(node);
            plan.Restarts(ChangeSettingsMessages.Restart("kubelet", [node]));
        }

        plan.Then().ListAllMasters().Named(ListsWithAll).When(strays.Exists(MayRestart));

        static bool MayRestart(Difference file) => file is { IsCopy: true, Node.Role: NodeRole.ControlPlane };
    }
}
