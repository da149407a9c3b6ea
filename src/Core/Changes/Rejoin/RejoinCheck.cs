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
    // The others would find the node itself, such as its ports, files and interfaces, or need a cluster that works.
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
        var obstacles = read.SelectMany(r => r.Answer?.Obstacles ?? [], (r, why) => RejoinMessages.CannotJoin(r.Member.NodeName, why));
        if (obstacles.ToList() is [_, ..] some)
        {
            throw new ConflictException(Message.Join(" ", some));
        }

        AcceptedRisks.Require(read.SelectMany(r => r.Answer?.Risks ?? []), change);
        var unread = read.Where(r => r.Answer is null).Select(r => r.Member.NodeName).ToList();
        return (
            [.. read.Where(r => r.Answer is { HasRoom: true }).Select(r => r.Member)],
            unread.Count > 0 ? RejoinMessages.NotChecked(unread) : null
        );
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
        var (spec, runtime) = (input.Spec, ContainerRuntimes.Of(input.Spec));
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
            // These obstacles are those of the disk below the mount point.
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
        foreach (var check in host.Started(spec) is null ? Checks.Append(new RuntimeCheck()) : Checks)
        {
            Add(check.Key, check.Judge(subject) is { Blocks: true } finding ? finding.Fix : null);
        }

        var runs = host.Facts.Runtimes.Contains(host.Started(spec));
        if (ConfigureRegistries.IsNeeded(spec) && runs && host.HasItsData && host.KeepsRuntime(spec))
        {
            var result = await session.RunAsync(RegistryConflict.Command(runtime.Registries, spec.Registries!), cancellationToken);
            Add("registries", RegistryConflict.Parse((result with { Error = "" }).LastLine)?.Text);
        }

        Add(
            "disk",
            await RejoinSpace.WhyTooLittleAsync(input, host, node == spec.ControlPlane.First() ? Snapshot : 0, session, cancellationToken)
        );
        return judged;

        void Add(string check, Message? why) =>
            judged.Risks.AddRange(why is null ? [] : [new($"{check}:{node.NodeName}", RejoinMessages.MayNotJoin(node.NodeName, why))]);
    }

    private sealed record Judged(List<Message> Obstacles, List<Risk> Risks, bool HasRoom);
}
