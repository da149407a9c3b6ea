using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>At most one finding for each member, which names the cause and not what follows from it.</summary>
/// <param name="masters">The state of the masters.</param>
/// <param name="state">The Nodes, or null if they say nothing about their hosts.</param>
internal sealed class NodeFindings(Readings readings, ControlPlaneHealth masters, ClusterState? state)
{
    private readonly ILookup<string, NodeState> _nodes = (state?.Nodes ?? []).ToLookup(n => n.Name);
    private readonly Dictionary<Guid, NodeDrift> _drift = readings.View.Drift(readings.Spec).ToDictionary(d => d.Node.HostId);
    private readonly ExitFindings _exits = new(readings);
    private readonly PartFindings _parts = new(readings);

    /// <summary>The members so far whose failure a deployment explains.</summary>
    public List<ClusterMember> Restarting { get; } = [];

    /// <summary>The masters so far whose only finding is an unsteady etcd, which explains no other failure on them.</summary>
    public List<ClusterMember> Unsteady { get; } = [];

    public HealthFinding? Of(ClusterMember member)
    {
        var own = Judge(member);
        if (new RejoinFindings(readings).Of(member, own) is not { } outside)
        {
            return own;
        }

        Restarting.Remove(member);
        return outside;
    }

    private HealthFinding? Judge(ClusterMember member)
    {
        var probe = masters.Probes.FirstOrDefault(p => p.Master.HostId == member.HostId);
        var node = _nodes[member.NodeName].FirstOrDefault();
        var hosts = readings.HostsSeenAt < probe?.Since ? null : readings.View.Health;
        var noAccess = probe?.Error?.Reason ?? hosts?.Unreachable.FirstOrDefault(u => u.Host.HostId == member.HostId).Why;
        var failed = probe is not null && masters.HasFailed(probe) ? probe : null;
        if (Drift(member) is not null)
        {
            readings.Memory.Drifted.Add(Readings.KeyOf(member));
        }
        else if (probe is { Error: null } && probe.Stalls.AreTrouble(readings.Now, readings.IsAlarm(Readings.KeyOf(member))))
        {
            Unsteady.Add(member);
            return Degraded(member, HealthMessages.EtcdUnsteady(member), Remedy.Diagnose);
        }

        if (failed is null && node is not { Ready: not true })
        {
            return JudgeWorking(member, node) ?? (noAccess is null ? null : JudgeUnreachable(member, probe, node, noAccess));
        }

        var isDead = probe is null ? hosts?.MayBeOff.Contains(member.HostId) == true : probe.IsDead;
        var seenAt = failed?.BeganAt ?? readings.View.NodesBeganAt;
        var work = readings.WorkOn(member, Readings.KeyOf(member), seenAt, isDead ? TimeSpan.Zero : PlannedWork.Recovery);
        if (work is not null && (work.MayBeOff || !isDead))
        {
            Restarting.Add(member);
            return null;
        }

        var finding = isDead
            ? Degraded(member, HealthMessages.HostDead(member), WayOut(member))
            : JudgeFailed(member, failed, node, noAccess);
        return finding with
        {
            Text = Message.Join(" ", [finding.Text, .. Consequences(member, failed)]),
            IsHostLost = isDead || failed is not null,
        };
    }

    /// <summary>An outage with its cause on a failed master, such as a stopped kubelet, unless dead masters explain it.</summary>
    public HealthFinding WithCause(HealthFinding outage)
    {
        var failed = masters.Probes.Where(p => p.Error is null && masters.HasFailed(p)).Select(p => p.Master).ToList();
        if (outage.Remedy == Remedy.RecoverEtcd)
        {
            return outage;
        }

        if (failed.Select(Drift).FirstOrDefault(d => d is not null && RemedyOf(d) == Remedy.Repair) is { } drift)
        {
            return outage with
            {
                Text = outage.Text + " " + HealthMessages.NodeDrifted(drift),
                Remedy = Remedy.Repair,
                HostId = drift.Node.HostId,
            };
        }

        if (failed.Select(_parts.Of).FirstOrDefault(parts => parts.Count > 0) is [var first, ..] failures)
        {
            return outage with
            {
                Text = outage.Text + " " + HealthMessages.NodeDrifted(new(first.Node, failures.ConvertAll(f => f.Fault.Text))),
                Remedy = _parts.RemedyOf(outage.Key, failures, rebuild: Remedy.Backups),
                HostId = first.Node.HostId,
            };
        }

        // Without a quorum, no master can be rebuilt.
        return failed.Select(_exits.Of).FirstOrDefault(e => e is { Words.Length: > 0 }) is { } exit
            ? outage with
            {
                Text = outage.Text + " " + CauseMessages.OnNode(exit.Node.NodeName, _exits.Describe(exit)),
                Remedy = outage.Remedy == Remedy.Diagnose && _exits.RemedyOf(exit) == Remedy.Rebuild ? Remedy.Backups : outage.Remedy,
            }
            : outage;
    }

    private static Remedy WayOut(ClusterMember member) => member.Role == NodeRole.ControlPlane ? Remedy.Replace : Remedy.Remove;

    private static HealthFinding Degraded(ClusterMember member, Message text, Remedy remedy) =>
        new(Readings.KeyOf(member), HealthLevel.Degraded, text) { Remedy = remedy, HostId = member.HostId };

    private HealthFinding JudgeFailed(ClusterMember member, MasterProbe? failed, NodeState? node, Message? noAccess)
    {
        var text =
            failed is null ? HealthMessages.NodeNotReady(member)
            : masters.LacksEtcd(failed) ? HealthMessages.EtcdMemberFailed(member)
            : HealthMessages.ApiServerFailed(member, failed.Api == ApiServerState.Silent);
        if (noAccess is not null)
        {
            return Degraded(member, text + " " + noAccess, Remedy.CheckAccess);
        }

        // Missing images and the like do not explain why a program exits.
        var failures = Drift(member) is null ? _parts.Of(member) : [];
        if (failures.Count > 0 && (_exits.Of(member) is null || failures.Exists(f => f.Part is MasterFilesPart or RuntimePart)))
        {
            var remedy = _parts.RemedyOf(Readings.KeyOf(member), failures, Rebuild(member));
            return Degraded(member, Message.Join(" ", [text, .. failures.Select(f => f.Fault.Text)]), remedy);
        }

        if (failed is not null && _exits.IsEtcdSilent(failed) && Drift(member) is null && _exits.Of(member) is not { IsStaticPod: false })
        {
            return JudgeSilentEtcd(member, node);
        }

        if (Drift(member) is not null || _exits.Of(member) is not null || node is not { WhyNotReady.Length: > 0 })
        {
            return WithCause(member, text, _exits.Of(member));
        }

        // If the condition is unknown, kubelet has not reported it, and the cause can lie outside the node.
        return Degraded(
            member,
            text + " " + CauseMessages.Condition(node.WhyNotReady),
            node.Ready is null ? Remedy.Diagnose : readings.RepairOr(Rebuild(member), Readings.KeyOf(member), member)
        );
    }

    // The exit of its API server and its Node's condition follow from it. On a full disk, etcd cannot even log why it fails.
    private HealthFinding JudgeSilentEtcd(ClusterMember master, NodeState? node)
    {
        var exit = _exits.Of(master) is { Program: ChangedComponents.Etcd } own ? own : new(master, ChangedComponents.Etcd, "");
        var isShort = node is not null && (node.Troubles & ~NodeTroubles.NetworkUnavailable) != NodeTroubles.None;
        var remedy = RemedyOf(exit, hasLasted: !isShort);
        // An etcd that has not exited hangs, and a restart is milder.
        if (remedy == Remedy.Rebuild && _exits.Of(master) is not { Program: ChangedComponents.Etcd })
        {
            remedy = readings.RepairOr(remedy, Readings.KeyOf(master), master);
        }

        return Degraded(master, HealthMessages.EtcdMemberFailed(master) + " " + _exits.Describe(exit), remedy);
    }

    private HealthFinding WithCause(ClusterMember member, Message text, ProgramExit? exit)
    {
        var drift = Drift(member);
        var remedy =
            drift is not null ? RemedyOf(drift)
            : exit is not null ? RemedyOf(exit)
            : Remedy.Diagnose;
        return Degraded(member, Message.Join(" ", [text, .. drift?.What ?? [], .. Described(exit)]), remedy);
    }

    private IEnumerable<Message> Described(ProgramExit? exit) => exit is null ? [] : [_exits.Describe(exit)];

    private IEnumerable<Message> Consequences(ClusterMember member, MasterProbe? failed)
    {
        if (failed is not null && masters.HasNoSpare && !IsReplacedByRestore(member))
        {
            yield return HealthMessages.NoSpareMaster;
        }

        if (state?.Workloads?.Any(w => w is { Kind: SystemWorkloadKind.Dns, Ready: 0 } && w.FailingNodes.Contains(member.NodeName)) == true)
        {
            yield return HealthMessages.DnsLost;
        }
    }

    // A restore onto new masters makes a new etcd, in which the old masters have no vote.
    private bool IsReplacedByRestore(ClusterMember member) =>
        readings.View.Deployment is { Deployment.Kind: DeploymentKind.Restore, Plan: { } plan } && plan.IsLeaving(member);

    private HealthFinding? JudgeWorking(ClusterMember member, NodeState? node)
    {
        var troubles = node?.Troubles ?? NodeTroubles.None;
        // Calico sets this condition while its pod is replaced.
        if (readings.IsFromDeployment(Readings.KeyOf(member), readings.View.NodesBeganAt))
        {
            troubles &= ~NodeTroubles.NetworkUnavailable;
        }

        if (troubles != NodeTroubles.None)
        {
            return WithCause(member, HealthMessages.NodeTroubled(member, troubles), null);
        }

        if (Drift(member) is not { } drift)
        {
            return _exits.FindExitOnWorking(member) is { } exit
                ? Degraded(member, HealthMessages.NodeDrifted(new(member, [_exits.Describe(exit)])), RemedyOf(exit))
                : null;
        }

        // The cluster does not miss a host that an incomplete change has not added.
        var isPending =
            readings.View.Deployment?.Deployment is { Status: not DeploymentStatus.Succeeded } deployment
            && (
                !deployment.IsFinished
                || deployment.Kind is DeploymentKind.AddNodes or DeploymentKind.RemoveNodes or DeploymentKind.ReplaceMaster
            )
            && !readings.Existing.Contains(member);
        var finding = Degraded(
            member,
            Message.Join(" ", [HealthMessages.NodeDrifted(drift), .. Described(Crash(member))]),
            RemedyOf(drift)
        );
        return isPending ? finding with { Level = HealthLevel.Healthy } : finding;
    }

    // Nothing says that the node has failed. If nobody can see a master, that is a finding about the whole cluster. A host
    // that its owner has declared to be off needs no access.
    private HealthFinding? JudgeUnreachable(ClusterMember member, MasterProbe? probe, NodeState? node, Message reason) =>
        probe?.Api == ApiServerState.Unknown
        || readings.View.Deployment?.Plan?.Spec.IsNotCleaned(member.HostId) == true
        || readings.WorkOn(member, Readings.KeyOf(member), probe?.BeganAt ?? readings.HostsSeenAt, TimeSpan.Zero) is { MayBeOff: true }
            ? null
            : Degraded(member, HealthMessages.HostUnreachable(member, reason), Remedy.CheckAccess) with
            {
                Level = MayLast(Readings.KeyOf(member), node) ? HealthLevel.Degraded : HealthLevel.Healthy,
            };

    // A Node that is Ready without troubles ends an earlier alarm, but says nothing about drift.
    private bool MayLast(string key, NodeState? node) =>
        readings.HasDrifted(key) || (readings.IsAlarm(key) && (node is null || readings.View.Error is not null));

    // Drift comes from the readings of both hosts and Nodes.
    private NodeDrift? Drift(ClusterMember member) =>
        _drift.TryGetValue(member.HostId, out var drift)
        && !readings.IsFromDeployment(Readings.KeyOf(member), readings.HostsSeenAt)
        && !readings.IsFromDeployment(Readings.KeyOf(member), readings.View.NodesBeganAt)
            ? drift
            : null;

    private ProgramExit? Crash(ClusterMember member) => _exits.Of(member) is { IsStaticPod: false, Words.Length: > 0 } exit ? exit : null;

    // A repair starts a stopped unit. One that exits by itself needs more, unless the repair removes the cause.
    private Remedy RemedyOf(NodeDrift drift)
    {
        if (!drift.CanBeRepaired)
        {
            return Remedy.Remove;
        }

        if (drift.Causes.Any(c => c.Fault.NeedsOwner))
        {
            return Remedy.Diagnose;
        }

        if (drift.Causes.Any(c => c.Fault.NeedsRebuild) || drift.What.Contains(MonitoringMessages.EtcdMemberMissing))
        {
            return Rebuild(drift.Node);
        }

        return drift.Causes.All(c => c.Part is KernelPart) && Crash(drift.Node) is { } exit ? RemedyOf(exit) : Remedy.Repair;
    }

    private Remedy RemedyOf(ProgramExit exit, bool hasLasted = false) =>
        _exits.RemedyOf(exit, hasLasted) is var remedy && remedy == Remedy.Rebuild ? Rebuild(exit.Node) : remedy;

    private Remedy Rebuild(ClusterMember member) => masters.RebuildOf(member);
}
