using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>What a program that exits adds to a finding: its last error, an edit by hand of it, and what helps.</summary>
internal sealed class ExitFindings(Readings readings)
{
    // A component that loses its election exits, and starts again at once.
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(20);

    // Longer than a restart of etcd.
    private static readonly TimeSpan EtcdDelay = TimeSpan.FromSeconds(30);

    // Parts of the errors that a rebuilt node would have again.
    private static readonly string[] OfHost = ["no space", "of memory", "allocate memory", "read-only file system"];

    /// <summary>The first program of a member that does not run. The others usually follow from it.</summary>
    public ProgramExit? Of(ClusterMember member) => readings.View.Health?.Exits.FirstOrDefault(e => e.Node.HostId == member.HostId);

    /// <summary>
    /// The static pod that has exited on a member that seems to work, unless a deployment explains it or it may be starting.
    /// </summary>
    public ProgramExit? FindExitOnWorking(ClusterMember member) =>
        Of(member) is { IsStaticPod: true } exit
        && !readings.IsFromDeployment(Readings.KeyOf(member), readings.HostsSeenAt - PlannedWork.Recovery)
        && (readings.HasLasted($"exit/{member.HostId}", readings.HostsSeenAt, Delay) || readings.IsAlarm(Readings.KeyOf(member)))
            ? exit
            : null;

    /// <summary>
    /// True if a master's etcd has not responded for a while, whether it crashes without an error, or hangs. One that only lacks the other
    /// members responds.
    /// </summary>
    public bool IsEtcdSilent(MasterProbe probe) =>
        IsEtcdClosed(probe)
        && !IsEtcdUndecided(probe)
        && (probe.LacksEtcd || readings.View.Health?.Etcd.Any(e => e.Member.Serves(probe.Master.Address) && !e.Member.Healthy) == true);

    /// <summary>True until the panel has watched such an etcd for longer than a restart takes.</summary>
    public bool IsEtcdUndecided(MasterProbe probe) =>
        IsEtcdClosed(probe) && !readings.HasLasted($"etcd/silent/{probe.Master.HostId}", probe.BeganAt, EtcdDelay);

    public Message Describe(ProgramExit exit) => EditOf(exit) is { } edit ? exit.Text + " " + CauseMessages.Edited(edit.Text) : exit.Text;

    /// <summary>A rebuild gives a node new programs, files and data, but neither more space nor other settings.</summary>
    /// <param name="hasLasted">True if it is not just restarting, even though it may have logged no error.</param>
    public Remedy RemedyOf(ProgramExit exit, bool hasLasted = false) =>
        EditOf(exit) is { } edit ? (edit.CanRevert ? Remedy.RevertEdits : Remedy.Diagnose)
        : (exit.IsStaticPod && exit.Program != ChangedComponents.Etcd) || (exit.Words.Length == 0 && !hasLasted) ? Remedy.Diagnose
        : OfHost.Any(words => exit.Words.Contains(words, StringComparison.Ordinal)) ? Remedy.Diagnose
        : Remedy.Rebuild;

    private static bool IsEtcdClosed(MasterProbe probe) => probe is { Error: null, IsEtcdHealthy: null };

    private HandEdit? EditOf(ProgramExit exit) =>
        readings.View.Edits?.All.FirstOrDefault(e =>
            e.Nodes.Contains(exit.Node.NodeName) && e.Target.StartsWith(exit.Program, StringComparison.Ordinal)
        );
}
