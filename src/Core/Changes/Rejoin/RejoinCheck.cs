using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// The preflight of rebuilds and restores. It judges only what a host keeps through its cleaning. What a later step is sure to refuse is
/// an obstacle. The rest are risks, because the node has worked so far, and an estimate must not prevent a recovery.
/// </summary>
internal sealed class RejoinCheck(MemberReader reader, PlanInput input)
{
    // The other preflight checks would find the node itself, such as its ports, files and interfaces, or need a cluster that works.
    private static readonly PreflightCheck[] Checks =
    [
        new OperatingSystemCheck(),
        new ModulesCheck(),
        new ArchitectureCheck(),
        new CpuCheck(),
        new MemoryCheck(),
        new FilesCheck(),
        new CgroupCheck(),
        new ToolsCheck(),
        new LoadBalancerCheck(),
    ];

    /// <summary>The size of the snapshot that the first master gets, in bytes.</summary>
    public long Snapshot { get; init; }

    /// <summary>Returns the hosts that can take the package before their cleaning, and a warning if some could not be read.</summary>
    /// <exception cref="ConflictException">A host has an obstacle, or a risk that is not accepted.</exception>
    public async Task<(IReadOnlyList<ClusterMember> WithRoom, Message? Warning)> RunAsync(
        IEnumerable<ClusterMember> nodes,
        ClusterChange change,
        CancellationToken cancellationToken
    )
    {
        var read = await reader.ReadAllAsync(nodes, (node, session) => JudgeAsync(node, session, cancellationToken), cancellationToken);
        var obstacles = read.SelectMany(r => r.Answer?.Obstacles ?? [], (r, why) => RejoinMessages.CannotJoin(r.Member.NodeName, why))
            .ToList();
        if (obstacles.Count > 0)
        {
            throw new ConflictException(Message.Join(" ", obstacles));
        }

        AcceptedRisks.Require(read.SelectMany(r => r.Answer?.Risks ?? []), change);
        var unread = read.Where(r => r.Answer is null).Select(r => r.Member.NodeName).ToList();
        var withRoom = read.Where(r => r.Answer is { HasRoom: true }).Select(r => r.Member).ToList();
        return (withRoom, unread.Count > 0 ? RejoinMessages.NotChecked(unread) : null);
    }

    /// <summary>For new hosts, whose own preflight does not know the snapshot.</summary>
    /// <exception cref="ConflictException">A host has too little space, and that is not accepted.</exception>
    public async Task CheckSpaceAsync(IEnumerable<ClusterMember> nodes, ClusterChange change, CancellationToken cancellationToken)
    {
        var read = await reader.ReadAllAsync(nodes, (node, session) => JudgeAsync(node, session, cancellationToken), cancellationToken);
        AcceptedRisks.Require(read.SelectMany(r => r.Answer?.Risks.Where(risk => risk.Name == $"disk:{r.Member.NodeName}") ?? []), change);
    }

    private async Task<Judged> JudgeAsync(ClusterMember node, IHostSession session, CancellationToken cancellationToken)
    {
        var spec = input.Spec;
        var runtime = ContainerRuntimes.Of(input.Spec);
        var host = await RejoiningHost.ReadAsync(spec, node, session, cancellationToken);
        // An upload would claim a host that has lost its mark, or fill the disk below the data directory's mounts.
        var hasRoom = host is { Facts.Owner: not null, HasItsData: true } && RejoinSpace.FitsNow(input, host);
        var judged = new Judged([.. host.Disk?.Obstacles ?? []], [], hasRoom);
        if (
            host.Started(spec) is { } installed
            && !host.IsOurs(runtime.Program)
            && runtime.WhyUnfit(installed, spec.Version, spec.CgroupDriver) is { } unfit
        )
        {
            var why = PreflightMessages.RuntimeUnfit(runtime, unfit, runtime.Advice(spec.Version, spec.CgroupDriver));
            // A host that has lost the panel's folder cannot tell whose runtime it has.
            if (host.Facts.Owner is null)
            {
                Add("runtime", why);
            }
            else
            {
                judged.Obstacles.Add(why);
            }
        }

        if (host.LacksDataDisk)
        {
            var notMounted = RejoinMessages.DiskNotMounted(node.NodeName, spec.DataDirectory!);
            judged.Risks.Add(new($"data-disk:{node.NodeName}", notMounted));
            // Without the mount, the obstacles describe the disk below the mount point, so the first one names that cause.
            if (host.Disk?.Obstacles is [var first, ..])
            {
                judged.Obstacles[0] = Message.Join(" ", notMounted, first);
            }
        }

        // Without the panel's own runtimes, so that the check of the runtime judges the package's.
        var ours = ContainerRuntimes.All.Select(r => r.Program).Where(host.IsOurs).ToList();
        var facts = host.Facts with { Runtimes = [], Commands = [.. host.Facts.Commands.Except(ours)] };
        var request = new ClusterRequest(spec with { LoadBalancer = node.LoadBalancer });
        var subject = new PreflightSubject(session.Host, facts.WithToolsOfPanel(), node.Role, input.Package, request, []);
        var checks = host.Started(spec) is null ? Checks.Append(new RuntimeCheck()) : Checks;
        foreach (var check in checks)
        {
            if (check.Judge(subject) is { Blocks: true } finding)
            {
                Add(check.Key, finding.Fix);
            }
        }

        var runs = host.Facts.Runtimes.Contains(host.Started(spec));
        if (ConfigureRegistries.IsNeeded(spec) && runs && host.HasItsData && host.KeepsRuntime(spec))
        {
            var result = await session.RunAsync(RegistryConflict.Command(runtime.Registries, spec.Registries!), cancellationToken);
            Add("registries", RegistryConflict.Parse((result with { Error = "" }).LastLine)?.Text);
        }

        var snapshot = node == spec.ControlPlane.First() ? Snapshot : 0;
        Add("disk", await RejoinSpace.WhyTooLittleAsync(input, host, snapshot, session, cancellationToken));
        return judged;

        void Add(string check, Message? why)
        {
            if (why is not null)
            {
                judged.Risks.Add(new($"{check}:{node.NodeName}", RejoinMessages.MayNotJoin(node.NodeName, why)));
            }
        }
    }

    private sealed record Judged(List<Message> Obstacles, List<Risk> Risks, bool HasRoom);
}
