using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Judges an absence by where things are now. It does not predict where the scheduler would put them.</summary>
internal static class WhatIfJudge
{
    // More than one node has with kubelet's default of 110 pods.
    private const int MaxAffected = 250;
    private const int MaxNames = 5;

    public static Message Premise(Absence absence)
    {
        List<string> nodes = [.. absence.Groups.SelectMany(g => g.Nodes).Distinct()];
        var atOnce = absence.Groups.Max(g => g.AtOnce);
        return !absence.IsDrain ? WhatIfMessages.IfLost(nodes[0])
            : atOnce == nodes.Count ? WhatIfMessages.Without(Some(nodes))
            : WhatIfMessages.WithoutInTurn(Some(nodes), atOnce);
    }

    public static WhatIfFinding Quorum(Absence absence, ClusterSpec spec, IReadOnlyList<EtcdMember> members)
    {
        if (EtcdQuorum.WhyLost(members) is { } lost)
        {
            return new(WhatIfOutcome.AtRisk, lost);
        }

        var staying = members.Where(m => !m.Learner && !IsOf(absence.Removed, m)).ToList();
        var stopped = staying.Exists(m => m.Healthy && IsOf(absence.Stopped, m)) ? 1 : 0;
        var (healthy, voters) = (staying.Count(m => m.Healthy) - stopped + absence.Added, staying.Count + absence.Added);
        var needed = EtcdQuorum.Majority(voters);
        return healthy >= needed
            ? new(WhatIfOutcome.Survives, WhatIfMessages.QuorumSurvives(healthy, voters, needed))
            : new(WhatIfOutcome.AtRisk, WhatIfMessages.QuorumLost(healthy, voters, needed));

        bool IsOf(IEnumerable<ClusterMember> masters, EtcdMember member) =>
            masters.Any(m => EtcdQuorum.Leaving(members, m, spec.ControlPlane)?.Id == member.Id);
    }

    public static WhatIfFinding Dns(Absence absence, IReadOnlyList<string> nodes) =>
        nodes.Count == 0 ? new(WhatIfOutcome.AtRisk, WhatIfMessages.DnsNotReady)
        : !absence.Covers(nodes) ? new(WhatIfOutcome.Survives, WhatIfMessages.DnsSurvives(Some(nodes)))
        : new(WhatIfOutcome.AtRisk, absence.IsDrain ? WhatIfMessages.DnsMustMove(Some(nodes)) : WhatIfMessages.DnsLost(nodes[0]));

    public static WhatIfFinding Workloads(Absence absence, PodPlacement placement) =>
        Affected(absence, placement.Workloads, WhatIfMessages.NoWorkloads, WhatIfMessages.Workloads);

    public static WhatIfFinding Volumes(Absence absence, PodPlacement placement) =>
        Affected(absence, placement.Volumes, WhatIfMessages.NoVolumes, WhatIfMessages.Volumes);

    private static WhatIfFinding Affected(Absence absence, IEnumerable<PlacedWorkload> all, Message none, Message some)
    {
        var found = all.Where(w => absence.Covers(w.Nodes))
            .OrderBy(w => $"{w.Namespace} {w.Name} {w.Kind} {w.Volume}", StringComparer.Ordinal)
            .ToList();
        return found.Count == 0
            ? new(WhatIfOutcome.Survives, none)
            : new(WhatIfOutcome.AtRisk, some) { Affected = [.. found.Take(MaxAffected)], Omitted = Math.Max(0, found.Count - MaxAffected) };
    }

    private static Message Some(IReadOnlyList<string> nodes)
    {
        var first = Message.Join(", ", nodes.Order(StringComparer.Ordinal).Take(MaxNames).Select(n => (Message)n));
        return nodes.Count > MaxNames ? WhatIfMessages.AndMore(first, nodes.Count - MaxNames) : first;
    }
}
