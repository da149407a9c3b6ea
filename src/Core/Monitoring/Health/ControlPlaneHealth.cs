using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Monitoring;

/// <summary>What the probes of the masters mean together.</summary>
internal sealed class ControlPlaneHealth
{
    // An outage stays the same one while its cause changes, as it does when masters start again.
    public const string OutageKey = "control-plane";

    private readonly Readings _readings;
    private readonly int _spareVoters;

    public ControlPlaneHealth(Readings readings)
    {
        _readings = readings;
        var masters = readings
            .Spec.ControlPlane.Where(readings.Existing.Contains)
            .Select(m => (Master: m, Probe: readings.View.Probes.FirstOrDefault(p => p.Master.HostId == m.HostId)))
            .Where(m => m.Probe?.Api == ApiServerState.Ready || !JoinsOrLeaves(m.Master, m.Probe?.BeganAt ?? readings.Now))
            .ToList();
        // If no master is a node any more, for example after its host was reinstalled, their probes still show the outage.
        Probes = masters.Count > 0 ? [.. masters.Select(m => m.Probe).OfType<MasterProbe>()] : readings.View.Probes;
        IsRead = Probes.Count > 0 && Probes.Count >= masters.Count;
        var strangers = EtcdFindings.Strangers(readings).Where(m => !m.Learner).ToList();
        _spareVoters =
            Probes.Count(p => !LacksEtcd(p)) + strangers.Count(m => m.Healthy) - EtcdQuorum.Majority(Probes.Count + strangers.Count);
    }

    /// <summary>The probes of the masters that the cluster relies on.</summary>
    public IReadOnlyList<MasterProbe> Probes { get; }

    /// <summary>True if each of these masters has had a probe.</summary>
    public bool IsRead { get; }

    /// <summary>True if the loss of one more master can stop the cluster.</summary>
    public bool HasNoSpare => _spareVoters <= 0 || Probes.Count(p => !HasFailed(p)) == 1;

    /// <summary>True if the master's API server or etcd member does not work.</summary>
    public bool HasFailed(MasterProbe probe) => probe.Api is ApiServerState.Silent or ApiServerState.NotReady || LacksEtcd(probe);

    /// <summary>True if the master's etcd member does not work. A probe alone cannot tell this from an alarm.</summary>
    public bool LacksEtcd(MasterProbe probe) =>
        probe.IsEtcdHealthy != true
        && (
            probe.IsDead
            || probe is { LacksEtcd: true } or { Api: ApiServerState.Silent, IsEtcdHealthy: false }
            || (
                _readings.View.Health is { } hosts
                && hosts.BeganAt >= probe.Since
                && hosts.Etcd.Any(e => e.Member.Serves(probe.Master.Address) && !e.Member.Healthy)
            )
        );

    /// <summary>A rebuild, or what takes its place. The other masters must keep the quorum, and all be healthy for a new member.</summary>
    public Remedy RebuildOf(ClusterMember member)
    {
        if (member.Role == NodeRole.Worker)
        {
            return Remedy.Rebuild;
        }

        if (Probes.Count == 1)
        {
            return Remedy.Backups;
        }

        return Probes.Any(p => p.Master.HostId != member.HostId && LacksEtcd(p)) ? Remedy.Diagnose : Remedy.Rebuild;
    }

    /// <summary>The finding if the cluster's API does not work, or null.</summary>
    public HealthFinding? Outage()
    {
        var dead = Probes.Where(p => p.IsDead).Select(p => p.Master).ToList();
        if (dead.Count == Probes.Count)
        {
            return Down(HealthMessages.AllMastersDead(dead), Remedy.CheckAccess, dead is [var only] ? only : null);
        }

        // Probes arrive one by one. A member that is healthy after the others were lost proves that they only seem so.
        var lostAt = Probes.Where(LacksEtcd).Max(p => (DateTimeOffset?)p.Since);
        if (_spareVoters < 0 && lostAt is not null && !Probes.Any(p => p.IsEtcdHealthy == true && p.BeganAt > lostAt))
        {
            return Probes.Count - dead.Count < EtcdQuorum.Majority(Probes.Count)
                ? Down(HealthMessages.QuorumLost(dead), Remedy.RecoverEtcd, null)
                : EtcdFailure();
        }

        return Probes.All(HasFailed)
            ? Down(HealthMessages.NoApiServer(Probes.Select(p => p.Master)), Remedy.Diagnose, Probes.First(p => !p.IsDead).Master)
            : null;
    }

    /// <summary>The masters whose planned restart, join or removal explains an outage. Three masters would survive it.</summary>
    public IReadOnlyList<ClusterMember> PlannedCauses()
    {
        var seenAt = Probes.Where(HasFailed).Max(p => p.BeganAt);
        return
            Probes.Count(p => !JoinsOrLeaves(p.Master, seenAt)) > 2
            || Probes.Any(p => p.IsDead && _readings.WorkOn(p.Master, OutageKey, p.BeganAt, TimeSpan.Zero) is not { MayBeOff: true })
            ? []
            : [.. _readings.Spec.ControlPlane.Where(m => _readings.WorkOn(m, OutageKey, seenAt, PlannedWork.Recovery) is not null)];
    }

    private static HealthFinding Down(Message text, Remedy remedy, ClusterMember? master) =>
        new(OutageKey, HealthLevel.Down, text) { Remedy = remedy, HostId = master?.HostId };

    // Enough hosts run for a quorum, but their members do not.
    private HealthFinding EtcdFailure()
    {
        var failed = Probes.Where(LacksEtcd).ToList();
        var text = HealthMessages.EtcdFailed(failed.Select(p => p.Master));
        if (_readings.View.Health is { } hosts && EtcdRecovery.WhyNot(_readings.Spec, hosts) is null)
        {
            return Down(text, Remedy.RecoverEtcd, null);
        }

        return _readings.Spec.Version.Release.RestartsEtcdOnAlarm
            ? Down(text + " " + HealthMessages.EtcdRestartsWhenFull, Remedy.FreeSpace, null)
            : Down(text, Remedy.Diagnose, failed.Find(p => p.Error is null)?.Master);
    }

    private bool JoinsOrLeaves(ClusterMember master, DateTimeOffset seenAt) =>
        _readings.WorkOn(master, Readings.KeyOf(master), seenAt, TimeSpan.Zero) is { ChangesMembership: true };
}
