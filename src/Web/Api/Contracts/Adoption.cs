namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A cluster that another tool has made.</summary>
/// <param name="Hosts">IDs, names or addresses of hosts in the inventory, with at least one master. The panel finds the others.</param>
/// <param name="Name">Its name in the panel. Required unless dryRun=true.</param>
internal sealed record AdoptionBody(IReadOnlyList<string>? Hosts, string? Name = null);

/// <summary>Nodes whose hosts the panel lacks.</summary>
/// <param name="HostId">ID of the host whose credential, user, port and bastion they get.</param>
/// <param name="Addresses">Their addresses, such as those in missing of a report.</param>
internal sealed record AdoptionHostsBody(Guid? HostId, IReadOnlyList<string>? Addresses);

/// <summary>What the panel has read of a cluster that another tool has made.</summary>
/// <param name="Facts">Maker, versions, runtime, etcd, endpoint, load balancing, networks and certificates.</param>
/// <param name="Nodes">The nodes that were read, masters first. Send the IDs of their hosts to adopt the cluster.</param>
/// <param name="Missing">Addresses of other nodes, whose hosts the panel lacks or cannot read.</param>
/// <param name="Risks">What endangers the cluster today.</param>
/// <param name="BeforeTakeOver">What a take-over needs first.</param>
/// <param name="BeforeUpgrade">What must change before or during its upgrades.</param>
/// <param name="Obstacles">Why the panel cannot adopt it. Empty if it can.</param>
internal sealed record AdoptionAnswer(
    IReadOnlyList<AdoptionFact> Facts,
    IReadOnlyList<ClusterMember> Nodes,
    IReadOnlyList<string> Missing,
    IReadOnlyList<string> Risks,
    IReadOnlyList<string> BeforeTakeOver,
    IReadOnlyList<string> BeforeUpgrade,
    IReadOnlyList<string> Obstacles
)
{
    public static AdoptionAnswer Of(Core.Changes.AdoptionReport report) =>
        new(
            [.. report.Facts.Select(f => new AdoptionFact(f.Topic.English, f.Text.English))],
            [.. report.Nodes.Select(n => n.ToContract())],
            report.Missing,
            [.. report.Risks.Select(m => m.English)],
            [.. report.BeforeTakeOver.Select(m => m.English)],
            [.. report.BeforeUpgrade.Select(m => m.English)],
            [.. report.Obstacles.Select(m => m.English)]
        );
}

/// <summary>A line of a report, for people.</summary>
/// <param name="Topic">What it is about.</param>
/// <param name="Text">What the panel has found.</param>
internal sealed record AdoptionFact(string Topic, string Text);
