using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class TakeOverPlanner(PlannerServices services)
    : ChangePlanner<TakeOverCluster>(DeploymentKind.TakeOverCluster, "cluster.take-over")
{
    protected override void Validate(Cluster cluster, TakeOverCluster change)
    {
        if (cluster.Spec.Adopted is null)
        {
            throw new ConflictException(TakeOverMessages.NotAdopted(cluster.Name));
        }
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, TakeOverCluster change, CancellationToken cancellationToken)
    {
        var found = await ReadNodesAsync(cluster, cancellationToken);
        var configuration = await services.Running.ReadConfigurationAsync(cluster, cancellationToken);

        // A take-over that has stopped has already changed the endpoint on some nodes, and ended lvscare on others.
        var adopted = found.Spec(cluster.Name) with
        {
            Adopted = cluster.Spec.Adopted,
            VirtualIp = cluster.Spec.VirtualIp,
            ExtraSans = cluster.Spec.ExtraSans,
            PodSubnet = PodSubnet(configuration.PodSubnet, found, change.PodSubnet),
        };
        var spec = TakenOverSpec.Of(adopted, found, change.VirtualIp);
        spec = spec with { TakenOver = spec.TakenOver! with { KubeadmLacksPodSubnet = configuration.PodSubnet.Length == 0 } };
        var foundEdits = await services.ReadEditsAsync(cluster.Id, spec, cancellationToken);
        var edits = await foundEdits.ForTakeOverAsync(cancellationToken);
        spec = ClusterSpecBuilder.WithLoadBalancers(edits.Spec, [.. found.Nodes.Select(n => n.Host)]);
        var labels = await services.Running.ReadLabelsAsync(cluster, cancellationToken);
        spec = spec with
        {
            WorkloadsOnMasters = spec.ControlPlane.All(m => labels.TryGetValue(m.NodeName, out var own) && MasterWorkloads.TakesPods(own)),
        };
        var withSwap = found.Nodes.Where(n => n.KubeletAllowsSwap).Select(n => n.Host.Id);
        var nodes = new FoundOnNodes(adopted, TakenOverSpec.OtherServerNames(spec, found), [.. withSwap]);
        return TakeOverPlan.Build(new(cluster.Id, spec, null), nodes, edits with { Spec = spec }) with
        {
            Warning = ChangesMessages.Together([.. Warnings(spec, found), edits.Notice]),
        };
    }

    private static string PodSubnet(string ofKubeadm, FoundCluster found, string? entered)
    {
        if (ofKubeadm.Length == 0 && found.First.PodSubnet is { } flag)
        {
            throw new ConflictException(TakeOverMessages.PodCidrOnlyInFlag(flag));
        }

        var range = entered ?? ofKubeadm;
        if (ofKubeadm.Length > 0 && range != ofKubeadm)
        {
            throw new InvalidInputException("podSubnet", TakeOverMessages.PodCidrKnown(ofKubeadm));
        }

        if (range.Length == 0)
        {
            throw new ConflictException(TakeOverMessages.PodCidrMissing);
        }

        if (!Ipv4Networks.TryParse(range, out _))
        {
            throw new InvalidInputException("podSubnet", PreflightMessages.SubnetInvalid(PreflightMessages.PodCidr));
        }

        return range;
    }

    private IEnumerable<Message> Warnings(ClusterSpec spec, FoundCluster found)
    {
        if (spec.TakenOver!.Endpoint != spec.ControlPlaneEndpoint)
        {
            yield return TakeOverMessages.BalancerStays(spec.TakenOver.Endpoint, spec.ControlPlaneEndpoint);
        }

        if (found.NamesWhere(n => n.KubeletVersion != $"{spec.Version}") is [_, ..] others)
        {
            yield return TakeOverMessages.KubeletsDiffer(others, $"{spec.Version}");
        }

        if (spec.WorkloadsOnMasters)
        {
            yield return MasterWorkloadMessages.MastersFoundUntainted;
        }

        if (CertificateFindings.FirstShortAuthority(found.Certificates, services.Time.GetUtcNow()) is { } ca)
        {
            yield return AdoptionMessages.EndWithAuthority(ca.File, ca.Ends);
        }
    }

    // The owner can have joined and removed nodes since the adoption. A node that the plan misses would not resolve the new endpoint.
    private async Task<FoundCluster> ReadNodesAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var nodes = (await services.Running.ReadStateAsync(cluster, cancellationToken)).Nodes;
        ThrowIfAny([.. nodes.Where(n => n.Ready != true).Select(n => n.Name)], TakeOverMessages.NodesNotReady);
        var members = cluster.Spec.Members.IntersectBy(nodes.Select(n => n.Name), m => m.NodeName);
        var found = await services.Found.ReadAsync(members.Select(m => m.HostId), cluster.Id, cancellationToken);
        ThrowIfAny([.. nodes.Select(n => n.Name).Except(found.Names)], TakeOverMessages.NodesWithoutHost);
        ThrowIfAny(found.NamesWhere(n => !n.HasPrograms), TakeOverMessages.ProgramsMissing);
        var obstacles = AdoptionObstacles.FindInLayout(found).ToList();
        if (obstacles.Count > 0)
        {
            throw new ConflictException(Message.Join(" ", obstacles));
        }

        return found;

        static void ThrowIfAny(IReadOnlyList<string> names, Func<IEnumerable<string>, Message> why)
        {
            if (names.Count > 0)
            {
                throw new ConflictException(why(names));
            }
        }
    }
}
