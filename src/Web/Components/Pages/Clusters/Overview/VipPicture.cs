using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>A diagram of the paths to the API server: boxes for workers and masters, each linked to the virtual IP between them.</summary>
public sealed record VipPicture(IReadOnlyList<VipPicture.Box> Workers, IReadOnlyList<VipPicture.Box> Masters)
{
    /// <summary>If there are more workers, the diagram shows unhealthy ones and one box for all others.</summary>
    public const int MaxWorkers = 8;

    public const int RowHeight = 58;
    public const int BoxHeight = 46;

    public int Height => Math.Max(2, Math.Max(Workers.Count, Masters.Count)) * RowHeight;

    /// <summary>Describes the diagram as text.</summary>
    public string Sentence =>
        T("{0} of {1} masters are healthy.", Masters.Count(m => m.Severity == Severity.Success), Masters.Count)
        + " "
        + string.Join(" ", Workers.Concat(Masters).Select(b => $"{b.Name}: {b.State}."));

    /// <summary>Creates the diagram of the last known state.</summary>
    /// <param name="moving">The hosts that join or leave, as in <see cref="CurrentDeployment.MovingAt"/>.</param>
    public static VipPicture Of(ClusterSpec spec, HostsHealth health, IReadOnlyDictionary<Guid, bool>? moving = null)
    {
        moving ??= new Dictionary<Guid, bool>();
        var workers = spec
            .Workers.Select(w =>
                moving.TryGetValue(w.HostId, out var joins) ? new Box(w.NodeName, "", Moving(joins), Severity.Info) : Worker(w, health)
            )
            .ToList();

        // Such a worker has no list yet, or none any more, which says nothing about the masters.
        health = health with { Balancers = [.. health.Balancers.Where(b => !moving.ContainsKey(b.Worker.HostId))] };
        if (workers.Count > MaxWorkers)
        {
            var unhealthy = workers.Where(w => w.Severity != Severity.Success).Take(MaxWorkers - 1).ToList();
            var others = workers.Except(unhealthy).ToList();
            var rest = others.Count(w => w.Severity == Severity.Error);
            workers =
            [
                .. unhealthy,
                new Box(
                    unhealthy.Count > 0 ? T("{0} more workers", others.Count) : T("{0} workers", others.Count),
                    "",
                    rest == 0 ? T("all healthy") : T("{0} unhealthy", rest),
                    rest == 0 ? Severity.Success : Severity.Error
                ),
            ];
        }

        var existing = health.Masters(spec);
        var masters = existing
            .Select(m => (m.Address, Name: m.NodeName))
            .Concat(
                health
                    .Balancers.SelectMany(b => b.Masters)
                    .Where(m => existing.All(c => c.Address != m.Address))
                    .Select(m => (m.Address, Name: m.Address))
                    .Distinct()
            );
        var isUnused = workers.Count > 0 && workers.TrueForAll(w => w.Severity == Severity.Info);
        return new VipPicture(workers, [.. masters.Select(m => MovingMaster(m.Address) ?? OtherMaster(m.Address, m.Name))]);

        Box OtherMaster(string address, string name) =>
            isUnused ? new(name, address, T("no worker uses it"), Severity.Info) : Master(address, name, health);

        Box? MovingMaster(string address) =>
            spec.ControlPlane.FirstOrDefault(m => m.Address == address && moving.ContainsKey(m.HostId)) is { } master
                ? new Box(master.NodeName, address, Moving(moving[master.HostId]), Severity.Info)
                : null;
    }

    private static Box Worker(ClusterMember worker, HostsHealth health)
    {
        if (health.Balancers.FirstOrDefault(b => b.Worker.HostId == worker.HostId) is not { } balancer)
        {
            return new Box(worker.NodeName, "", T("unreachable"), Severity.Error);
        }

        var open = balancer.Masters.Sum(m => (long)m.Connections);
        return health.Drift.Any(d => d.Node.HostId == worker.HostId)
            ? new Box(worker.NodeName, Mode(balancer.Mode), T("needs repair"), Severity.Error)
            : new Box(worker.NodeName, Mode(balancer.Mode), Connections(open), Severity.Success);
    }

    private static Box Master(string address, string name, HostsHealth health)
    {
        var seen = health.Balancers.SelectMany(b => b.Masters).Where(m => m.Address == address).ToList();
        var served = seen.Count(m => m.State == BalancedState.In);
        var open = Connections(seen.Sum(m => (long)m.Connections));
        var isReady = seen.Any(m => m.Answer is "200" or "401" or "403");
        var below = name == address ? "" : address;
        return seen switch
        {
            [] when health.Balancers.Count == 0 => new Box(name, below, T("unknown"), Severity.Warning),
            [] => new Box(name, below, T("in no worker's list"), Severity.Error),
            _ when served == seen.Count && !isReady => new Box(name, below, T("not ready"), Severity.Warning),
            _ when served == seen.Count && seen.Count == health.Balancers.Count => new Box(name, below, open, Severity.Success),
            _ when served > 0 => new Box(name, below, T("used by {0} of {1} workers", served, health.Balancers.Count), Severity.Warning),
            _ when seen.Any(m => m.State == BalancedState.Leaving) => new Box(name, below, T("draining, {0}", open), Severity.Warning),
            _ => new Box(name, below, Answer(seen[0].Answer), Severity.Error),
        };
    }

    /// <summary>The state of a node that joins or leaves.</summary>
    public static string Moving(bool joins) => joins ? T("joining") : T("leaving");

    /// <summary>The name of a load balancer's mode.</summary>
    public static string Mode(string mode) => mode == "ipvs" ? "IPVS" : mode;

    /// <summary>The state of a master that gets no new connections, by the last response to a health probe.</summary>
    public static string Answer(string code) =>
        code switch
        {
            "000" => T("down: no response"),
            "200" or "401" or "403" or "429" => T("busy: no new connections"),
            _ => T("down: status {0}", code),
        };

    private static string Connections(long count) => count == 1 ? T("1 connection") : T("{0} connections", count);

    /// <summary>A worker or a master.</summary>
    /// <param name="Below">Small text below the name.</param>
    /// <param name="State">The state as text.</param>
    /// <param name="Severity">The state as a color, a shape and a line style.</param>
    public sealed record Box(string Name, string Below, string State, Severity Severity);
}
