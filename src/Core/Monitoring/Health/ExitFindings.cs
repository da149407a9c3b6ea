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

    /// <summary>The first program of a member that does not run. The others usually follow from it.</summary>
    public ProgramExit? Of(ClusterMember member) => readings.View.Health?.Exits.FirstOrDefault(e => e.Node.HostId == member.HostId);

    /// <summary>The same for a member that seems to work, unless a deployment explains it or it may be starting.</summary>
    public ProgramExit? OfWorking(ClusterMember member) =>
        Of(member) is { IsStaticPod: true } exit
        && !readings.IsFromDeployment(Readings.KeyOf(member), readings.HostsSeenAt - PlannedWork.Recovery)
        && (readings.HasLasted($"exit/{member.HostId}", readings.HostsSeenAt, Delay) || readings.IsAlarm(Readings.KeyOf(member)))
            ? exit
            : null;

    public Message Describe(ProgramExit exit) => EditOf(exit) is { } edit ? exit.Text + " " + CauseMessages.Edited(edit.Text) : exit.Text;

    /// <summary>A rebuild gives a node new programs, files and data, but neither more space nor other settings.</summary>
    public Remedy RemedyOf(ProgramExit exit) =>
        EditOf(exit) is { } edit ? (edit.CanRevert ? Remedy.RevertEdits : Remedy.Diagnose)
        : (exit.IsStaticPod && exit.Program != ChangedComponents.Etcd) || exit.Words.Length == 0 ? Remedy.Diagnose
        : exit.Words.Contains("no space", StringComparison.Ordinal) ? Remedy.Diagnose
        : Remedy.Rebuild;

    private HandEdit? EditOf(ProgramExit exit) =>
        readings.View.Edits?.All.FirstOrDefault(e =>
            e.Nodes.Contains(exit.Node.NodeName) && e.Target.StartsWith(exit.Program, StringComparison.Ordinal)
        );
}
