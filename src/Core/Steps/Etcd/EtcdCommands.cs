using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Commands for etcd that several steps use.</summary>
internal static class EtcdCommands
{
    private const string Key = "members";

    /// <summary>Reads the members, for plans.</summary>
    public static PlannedCommand Command => PlannedCommand.Read(Key, EtcdStepMessages.ReadMembers, EtcdText.Members);

    /// <summary>The time limit for commands that include a snapshot.</summary>
    public static TimeSpan SnapshotTime { get; } = TimeSpan.FromMinutes(2 * EtcdText.SnapshotMinutes);

    private const string AlarmsKey = "alarms";

    /// <summary>Reads the active alarms, for plans.</summary>
    public static PlannedCommand Alarms => PlannedCommand.Read(AlarmsKey, EtcdStepMessages.ReadAlarms, ShellScript.Text("etcd-alarms"));

    /// <summary>The active alarms, as a master's etcd reports them.</summary>
    /// <exception cref="CommandFailedException">etcd does not respond.</exception>
    public static async Task<IReadOnlyList<EtcdAlarm>> AlarmsAsync(
        StepContext context,
        ClusterMember master,
        CancellationToken cancellationToken
    ) => EtcdAlarm.OfLines((await context.FetchAsync(AlarmsKey, cancellationToken, master)).Output.Split('\n'));

    /// <summary>The active alarms, for steps that disarm them.</summary>
    /// <exception cref="CommandFailedException">
    /// etcd does not respond, or its members' data differs. Disarming would hide that problem.
    /// </exception>
    public static async Task<IReadOnlyList<EtcdAlarm>> AlarmsToEndAsync(StepContext context, CancellationToken cancellationToken) =>
        await AlarmsAsync(context, context.Target, cancellationToken) is var alarms && alarms.All(a => a.Name != EtcdAlarm.Corrupt)
            ? alarms
            : throw new CommandFailedException(
                context.Target.HostName,
                EtcdStepMessages.MembersHaveDifferentData,
                1,
                EtcdStepMessages.ReplaceMasterFirst,
                FailureKind.Configuration
            );

    /// <summary>True if an alarm is active. False if the target's etcd does not respond.</summary>
    public static async Task<bool> HasAlarmAsync(StepContext context, CancellationToken cancellationToken) =>
        EtcdAlarm.OfLines((await context.TryReadAsync(AlarmsKey, cancellationToken)).Output.Split('\n')).Count > 0;

    public const string RemoveKey = "remove-member";

    /// <summary>Removes a member. Runs on a master that stays.</summary>
    public static PlannedCommand RemoveMember(Message sentence) =>
        PlannedCommand.Change(RemoveKey, sentence, EtcdText.RemoveMember) with
        {
            OnControlPlane = true,
            Input = EtcdStepMessages.MemberId,
            Timeout = SnapshotTime,
        };

    /// <summary>The members, as the etcd of a master reports them.</summary>
    /// <exception cref="CommandFailedException">etcd does not respond.</exception>
    public static async Task<IReadOnlyList<EtcdMember>> ReadAsync(
        StepContext context,
        ClusterMember master,
        CancellationToken cancellationToken
    )
    {
        var result = await context.TryReadAsync(Key, cancellationToken, master);
        if (!result.Succeeded)
        {
            throw new CommandFailedException(master.HostName, EtcdStepMessages.MembersAreUnreadable, result.ExitCode, result.LastLines(5));
        }

        return HostAnswer.Read(master.HostName, EtcdStepMessages.MemberList, result.Output, EtcdMemberList.Parse);
    }

    /// <summary>The members, or null if the master's etcd does not respond.</summary>
    public static async Task<IReadOnlyList<EtcdMember>?> TryReadAsync(
        StepContext context,
        ClusterMember master,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await ReadAsync(context, master, cancellationToken);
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
            throw new CommandFailedException(
                context.Target.HostName,
                EtcdStepMessages.MemberIsNotRemovable,
                1,
                why,
                FailureKind.Configuration
            );
        }
    }

    /// <summary>Waits until the target's member is healthy.</summary>
    /// <exception cref="CommandFailedException">The member was not healthy within five minutes.</exception>
    public static Task HealthyAsync(StepContext context, CancellationToken cancellationToken) =>
        context.UntilAsync(
            new Wait(EtcdStepMessages.MemberIsHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MemberIsCopyingData),
            async token =>
            {
                return await TryReadAsync(context, context.Target, token) is not { } members ? EtcdStepMessages.EtcdIsUnresponsive
                    : EtcdMemberList.Of(members, context.Target) is { Started: true, Healthy: true } ? null
                    : EtcdMemberList.Describe(members);
            },
            cancellationToken
        );

    /// <summary>
    /// Waits until every other member is healthy, before the target's member restarts. Does not wait if the target's member is down anyway.
    /// </summary>
    /// <exception cref="CommandFailedException">The members were not healthy within five minutes.</exception>
    public static Task OthersHealthyAsync(StepContext context, CancellationToken cancellationToken) =>
        context.UntilAsync(
            new Wait(EtcdStepMessages.OtherMembersAreHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async token =>
                await TryReadAsync(context, context.Target, token) is { } members
                && EtcdMemberList.Of(members, context.Target) is { Healthy: true } own
                && members.Any(m => m != own && !m.Healthy)
                    ? EtcdMemberList.Describe(members)
                    : null,
            cancellationToken
        );
}
