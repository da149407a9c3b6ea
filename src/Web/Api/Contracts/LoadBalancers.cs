namespace ClusterPanel.Web.Api.Contracts;

/// <summary>Last known state of a worker's load balancer.</summary>
/// <param name="Worker">The worker's node.</param>
/// <param name="Mode">ipvs or nftables.</param>
/// <param name="Reason">Why this mode was chosen.</param>
/// <param name="Masters">Masters in its list.</param>
/// <param name="SeenAt">When this state was read.</param>
/// <param name="Error">Why its state is unknown, or null.</param>
internal sealed record BalancerAnswer(
    string Worker,
    string Mode,
    string Reason,
    IReadOnlyList<MasterAnswer> Masters,
    DateTimeOffset SeenAt,
    string? Error
)
{
    /// <summary>The state of each worker's load balancer, or why it is unknown.</summary>
    public static IReadOnlyList<BalancerAnswer> Of(Core.Monitoring.HostsHealth health) =>
        [
            .. health.Balancers.Select(b => new BalancerAnswer(
                b.Worker.NodeName,
                b.Mode,
                b.Worker.LoadBalancerReason.English,
                [
                    .. b.Masters.Select(m => new MasterAnswer(
                        m.Address,
                        m.State.ToContract(),
                        m.Answer,
                        health.ReadAt - m.For,
                        m.Connections
                    )),
                ],
                health.ReadAt,
                null
            )),
            .. health
                .Unreachable.Where(s => s.Host.Role == Core.Kubernetes.NodeRole.Worker)
                .Select(s => new BalancerAnswer(s.Host.NodeName, "", s.Host.LoadBalancerReason.English, [], health.ReadAt, s.Why.English)),
        ];
}

/// <summary>A master in a load balancer's list.</summary>
/// <param name="Address">Its address.</param>
/// <param name="State">
/// In: receives connections. Leaving: removed from the list, keeps its open connections for a minute. Out: failed or busy.
/// </param>
/// <param name="Answer">Status code of the last health probe; 000 if there was no response.</param>
/// <param name="Since">When it entered this state.</param>
/// <param name="Connections">Open connections from the worker to this master.</param>
internal sealed record MasterAnswer(string Address, BalancedState State, string Answer, DateTimeOffset Since, int Connections);

/// <summary>What a load balancer does with a master.</summary>
internal enum BalancedState
{
    In,
    Leaving,
    Out,
}
