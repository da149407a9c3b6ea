using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Commands for etcd that several steps use.</summary>
internal static class EtcdCommands
{
    public static readonly ChangeCommand RemoveMember = new("remove-member");
    public static readonly ChangeCommand SaveSnapshot = new("snapshot");
    public static readonly ReadCommand ReadMembers = new("members");
    private static readonly ReadCommand ReadAlarms = new("alarms");

    /// <summary>Reads the members, for plans.</summary>
    public static PlannedCommand PlanMembers => ReadMembers.Plan(EtcdStepMessages.ReadMembers, EtcdText.Members);

    /// <summary>The time limit for commands that include a snapshot.</summary>
    public const int SnapshotMinutes = 2 * EtcdText.SnapshotMinutes;

    /// <summary>Reads the active alarms, for plans.</summary>
    public static PlannedCommand PlanAlarms => ReadAlarms.Plan(EtcdStepMessages.ReadAlarms, ShellScript.Text("etcd-alarms"));

    /// <summary>The active alarms, as a master's etcd reports them.</summary>
    /// <exception cref="CommandFailedException">etcd does not respond.</exception>
    public static async Task<IReadOnlyList<EtcdAlarm>> AlarmsAsync(StepContext context, ClusterMember master) =>
        EtcdAlarm.ParseLines((await context.FetchAsync(ReadAlarms, master)).Output.Split('\n'));

    /// <summary>The active alarms, for steps that disarm them.</summary>
    /// <exception cref="CommandFailedException">
    /// etcd does not respond, or its members' data differs. Disarming would hide that problem.
    /// </exception>
    public static async Task<IReadOnlyList<EtcdAlarm>> AlarmsToEndAsync(StepContext context) =>
        await AlarmsAsync(context, context.Target) is var alarms && alarms.All(a => a.Name != EtcdAlarm.Corrupt)
            ? alarms
            : throw context.Failure(
                EtcdStepMessages.MembersHaveDifferentData,
                EtcdStepMessages.ReplaceMasterFirst,
                FailureKind.Configuration
            );

    /// <summary>True if an alarm is active. False if the target's etcd does not respond.</summary>
    public static async Task<bool> HasAlarmAsync(StepContext context) =>
        EtcdAlarm.ParseLines((await context.TryReadAsync(ReadAlarms)).Output.Split('\n')).Count > 0;

    /// <summary>Saves a verified snapshot under this name.</summary>
    public static PlannedCommand PlanSnapshot(Message sentence, string name) =>
        SaveSnapshot.Plan(sentence, $"{EtcdText.Function}\n{EtcdText.Snapshot(name)}", SnapshotMinutes);

    /// <summary>Removes a member. Runs on a master that stays.</summary>
    public static PlannedCommand PlanRemoval(Message sentence) =>
        RemoveMember.Plan(sentence, EtcdText.RemoveMember, minutes: SnapshotMinutes, input: EtcdStepMessages.MemberId).OnAnyMaster();

    /// <summary>The members, as the etcd of a master reports them.</summary>
    /// <exception cref="CommandFailedException">etcd does not respond.</exception>
    public static async Task<IReadOnlyList<EtcdMember>> ReadAsync(StepContext context, ClusterMember master)
    {
        var result = await context.TryReadAsync(ReadMembers, master);
        if (!result.Succeeded)
        {
            throw new CommandFailedException(master.HostName, EtcdStepMessages.MembersAreUnreadable, result.ExitCode, result.LastLines(5));
        }

        return HostAnswer.Read(master.HostName, EtcdStepMessages.MemberList, result.Output, EtcdMemberList.Parse);
    }

    /// <summary>The members, or null if the master's etcd does not respond.</summary>
    public static async Task<IReadOnlyList<EtcdMember>?> TryReadAsync(StepContext context, ClusterMember master)
    {
        try
        {
            return await ReadAsync(context, master);
        }
        catch (Exception e) when (e is HostException or FormatException)
        {
            return null;
        }
    }

    /// <summary>Checks the quorum before the target's member is removed.</summary>
    /// <exception cref="CommandFailedException">The quorum does not allow the removal. The exception contains the numbers.</exception>
    public static void ThrowIfNotRemovable(StepContext context, IReadOnlyList<EtcdMember> members, EtcdMember own)
    {
        if (EtcdQuorum.WhyNotRemove(members, own) is { } why)
        {
            throw context.Failure(EtcdStepMessages.MemberIsNotRemovable, why, FailureKind.Configuration);
        }
    }

    /// <summary>Waits until the target's member is healthy.</summary>
    /// <exception cref="CommandFailedException">The member was not healthy within five minutes.</exception>
    public static Task HealthyAsync(StepContext context) =>
        context.UntilAsync(
            new Wait(EtcdStepMessages.MemberIsHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MemberIsCopyingData),
            async () =>
                await TryReadAsync(context, context.Target) is not { } members ? EtcdStepMessages.EtcdIsUnresponsive
                : EtcdMemberList.Of(members, context.Target) is { Started: true, Healthy: true } ? null
                : EtcdMemberList.Describe(members)
        );

    /// <summary>
    /// Waits until every other member is healthy, before the target's member restarts. Does not wait if the target's member is down anyway.
    /// </summary>
    /// <exception cref="CommandFailedException">The members were not healthy within five minutes.</exception>
    public static Task OthersHealthyAsync(StepContext context) =>
        context.UntilAsync(
            new Wait(EtcdStepMessages.OtherMembersAreHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async () =>
                await TryReadAsync(context, context.Target) is { } members
                && EtcdMemberList.Of(members, context.Target) is { Healthy: true } own
                && members.Any(m => m != own && !m.Healthy)
                    ? EtcdMemberList.Describe(members)
                    : null
        );
}
