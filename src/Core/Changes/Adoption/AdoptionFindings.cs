using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Describes a cluster that another tool has made: what it is, what endangers it, and what stands before an upgrade.</summary>
internal static class AdoptionFindings
{
    private static readonly TimeSpan Soon = TimeSpan.FromDays(90);

    public static AdoptionReport Report(FoundCluster cluster, DateTimeOffset now) =>
        new(
            [.. Facts(cluster)],
            cluster.Members,
            cluster.Missing,
            [.. Risks(cluster, now)],
            [.. BeforeTakeOver(cluster)],
            [.. BeforeUpgrade(cluster)],
            [.. AdoptionObstacles.Of(cluster)]
        );

    private static IEnumerable<(Message, Message)> Facts(FoundCluster cluster)
    {
        var first = cluster.First;
        var stacked = cluster.Masters.Count(m => m.HasEtcd);
        yield return (AdoptionMessages.Maker, cluster.Maker);
        yield return ("Kubernetes", List(cluster.All(n => n.ApiVersion)));
        yield return ("kubelet", List(cluster.All(n => n.KubeletVersion)));
        yield return (AdoptionMessages.Runtime, List([.. cluster.Nodes.Select(RuntimeOf).Distinct()]));
        yield return ("etcd", stacked == 0 ? AdoptionMessages.EtcdExternal : AdoptionMessages.EtcdStacked(cluster.All(n => n.EtcdVersion)));
        yield return (AdoptionMessages.Endpoint, first.Endpoint ?? AdoptionMessages.NotFound);
        yield return (AdoptionMessages.LoadBalancing, LoadBalancing(cluster));
        yield return (AdoptionMessages.PodNetwork, List([.. first.CniFiles.Take(1).Append(first.PodSubnet).OfType<string>()]));
        yield return ("Service CIDR", List(cluster.All(n => n.ServiceSubnet)));
        if (FirstToEnd(cluster) is { } leaf && CertificateFindings.FirstAuthorityToEnd(cluster.Certificates) is { } authority)
        {
            yield return (AdoptionMessages.Certificates, AdoptionMessages.CertificatesEnd(leaf.Ends, authority.Ends));
        }

        yield return (AdoptionMessages.Backups, AdoptionMessages.BackupsBegin);
    }

    private static Message LoadBalancing(FoundCluster cluster)
    {
        var programs = cluster.All(n => n.Balancers);
        if (programs.Count > 0)
        {
            return List([.. programs, .. cluster.All(n => n.VirtualIp)]);
        }

        if (cluster.EndpointIsMaster)
        {
            return AdoptionMessages.NoBalancing;
        }

        return cluster.NamedMaster is { } master
            ? AdoptionMessages.NameOfMaster(cluster.Endpoint!.Host, master)
            : AdoptionMessages.BalancedElsewhere;
    }

    private static IEnumerable<Message> Risks(FoundCluster cluster, DateTimeOffset now)
    {
        if (CertificateFindings.WhyNotRenew(cluster.Certificates, now) is { } cause)
        {
            yield return cause;
        }
        else if (FirstToEnd(cluster) is { } leaf && leaf.Ends < now + Soon)
        {
            yield return AdoptionMessages.CertificateEnding(leaf, now);
        }

        if (CertificateFindings.FirstAuthorityToEnd(cluster.Certificates) is { } ca && ca.Ends > now && ca.Ends < now.AddYears(1))
        {
            yield return AdoptionMessages.EndWithAuthority(ca.File, ca.Ends);
        }

        if (!cluster.ApiResponds)
        {
            yield return AdoptionMessages.ApiDown;
        }

        if (cluster.NamesWhere(n => !n.KubeletIsActive) is [_, ..] stopped)
        {
            yield return AdoptionMessages.KubeletStopped(stopped);
        }

        if (cluster.Missing.Except(cluster.All(n => n.MasterPeers)).ToList() is [_, ..] missing)
        {
            yield return AdoptionMessages.NodesLeftOut(missing);
        }

        if (cluster.Masters.Count() < 3 && cluster.Missing.Count == 0)
        {
            yield return AdoptionMessages.NoSpareMaster;
        }

        if (cluster.Version is { Release.SupportEnds: { } end } version && end < DateOnly.FromDateTime(now.UtcDateTime))
        {
            yield return AdoptionMessages.Unsupported(version.Minor, end);
        }

        if (cluster.Version is { } running && KubernetesReleases.Notice(running) is { } notice)
        {
            yield return notice;
        }

        if (cluster.NamesWhere(n => n.HasUnheldPackages) is [_, ..] free)
        {
            yield return AdoptionMessages.PackagesNotHeld(free);
        }

        foreach (var tool in cluster.All(n => n.Lacks))
        {
            if (cluster.NamesWhere(n => n.Lacks.Contains(tool) && n.ToolsOfPanel.Contains(tool)) is [_, ..] supplied)
            {
                yield return ToolMessages.OnlyWithTakeOver(supplied, tool);
            }
        }

        // Health needs no tar, so its absence is no obstacle even if the panel brings none.
        if (cluster.NamesWhere(n => n.Lacks.Except(n.ToolsOfPanel).Contains("tar")) is [_, ..] withoutTar)
        {
            yield return AdoptionMessages.Lacks(withoutTar, "tar");
        }

        if (cluster.NamesWhere(n => n.HasRenewalTimer) is [_, ..] timed)
        {
            yield return AdoptionMessages.RenewalTimer(timed);
        }
    }

    private static IEnumerable<Message> BeforeTakeOver(FoundCluster cluster)
    {
        if (cluster.First.PodSubnet is not { } range)
        {
            yield return TakeOverMessages.PodCidrMissing;
        }
        else if (cluster.Nodes.Any(n => n.KubeadmLacksPodSubnet))
        {
            yield return TakeOverMessages.PodCidrOnlyInFlag(range);
        }

        (IReadOnlyList<string> Nodes, Func<IEnumerable<string>, Message> Text)[] needs =
        [
            (cluster.NamesWhere(n => !n.KubeletIsActive), TakeOverMessages.NodesNotReady),
            (cluster.Missing, TakeOverMessages.NodesWithoutHost),
            (cluster.NamesWhere(n => !n.HasPrograms), TakeOverMessages.ProgramsMissing),
        ];
        foreach (var (nodes, text) in needs.Where(n => n.Nodes.Count > 0))
        {
            yield return text(nodes);
        }

        foreach (var worker in cluster.NamesWhere(n => !n.IsMaster && !CanBalance(n.Host.Facts!.WithToolsOfPanel())))
        {
            yield return ChangesMessages.NftablesUnavailable(worker);
        }

        static bool CanBalance(HostFacts facts) => Enum.GetValues<LoadBalancerKind>().Any(kind => facts.CanServe(kind, null));
    }

    private static IEnumerable<Message> BeforeUpgrade(FoundCluster cluster)
    {
        if (cluster.Nodes.Any(n => n.Runtime == RuntimeKind.Docker))
        {
            yield return AdoptionMessages.DockerEnds(KubernetesReleases.All.First(r => !r.HasDockershim).Minor);
        }

        var removed = Enumerable.Concat(
            from flag in cluster.All(n => n.Flags)
            select (Name: $"--{flag}", Minor: RemovedNames.ControlPlaneFlags.GetValueOrDefault(flag)),
            from gate in cluster.All(n => n.FeatureGates)
            select (Name: gate, Minor: RemovedNames.FeatureGates.GetValueOrDefault(gate))
        );

        // kubeadm itself has written --insecure-port and --port, and drops them when it upgrades.
        var owners = removed.Where(r => r.Minor > cluster.Version?.Minor && r.Name is not ("--insecure-port" or "--port"));
        foreach (var names in owners.GroupBy(r => r.Minor, r => r.Name).OrderBy(g => g.Key))
        {
            yield return AdoptionMessages.Removed(names.Key, names);
        }
    }

    private static NodeCertificate? FirstToEnd(FoundCluster cluster) =>
        cluster.Certificates.Where(c => c.RenewedAs is not null).MinBy(c => c.Ends);

    private static string RuntimeOf(FoundNode node)
    {
        if (node.Runtime?.ToString().ToLowerInvariant() is not { } program)
        {
            return node.RuntimeEndpoint!;
        }

        var installed = node.Host.Facts!.Runtimes.FirstOrDefault(r => r.Program.StartsWith(program, StringComparison.Ordinal));
        return $"{program} {installed?.Version}".Trim();
    }

    private static Message List(IReadOnlyList<string> values) => values.Count == 0 ? AdoptionMessages.NotFound : string.Join(", ", values);
}
