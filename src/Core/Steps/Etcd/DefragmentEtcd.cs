using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Shrinks the database file of a master's etcd to its content. In the meantime the member does not respond to clients, but still votes.
/// The step therefore runs on one master at a time and only with a quorum of responding members. The next master waits until this one is
/// healthy again.
/// </summary>
public sealed class DefragmentEtcd : IStep
{
    private const string StatusKey = "status";
    private const string DefragmentKey = "defragment";

    // A file is never completely full. Less free space than this does not justify a defragmentation.
    private const long MinimumFreeBytes = 16L << 20;

    /// <inheritdoc/>
    public string Key => "defragment-etcd";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.DefragmentEtcdTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.Command,
            PlannedCommand.Read(StatusKey, EtcdStepMessages.ReadDatabaseSize, ShellScript.Text("etcd-status")),
            PlannedCommand.Change(
                DefragmentKey,
                EtcdStepMessages.DefragmentMember,
                ShellScript.Text("defragment-etcd", ("MINUTES", EtcdText.SnapshotMinutes))
            ) with
            {
                Timeout = EtcdCommands.SnapshotTime,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        await context.UntilAsync(
            new Wait(EtcdStepMessages.MemberAndMajorityAreHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async token =>
                await EtcdCommands.TryReadAsync(context, context.Target, token) is not { } members ? EtcdStepMessages.EtcdIsUnresponsive
                : EtcdMemberList.Of(members, context.Target) is { Healthy: true } && EtcdQuorum.WhyLost(members) is null ? null
                : EtcdMemberList.Describe(members),
            cancellationToken
        );
        var before = await StatusAsync(context, cancellationToken);
        if (IsSmall(before))
        {
            await context.SayAsync(EtcdStepMessages.NothingToFree(before), cancellationToken);
            return;
        }

        await context.ChangeAsync(DefragmentKey, cancellationToken);
        await EtcdCommands.HealthyAsync(context, cancellationToken);
        var after = await StatusAsync(context, cancellationToken);
        if (!IsSmall(after))
        {
            throw new CommandFailedException(
                context.Target.HostName,
                EtcdStepMessages.DefragmentationHadNoEffect,
                1,
                EtcdStepMessages.FileIsStillLarge(after)
            );
        }

        await context.SayAsync(EtcdStepMessages.FileShrank(before, after), cancellationToken);
    }

    private static bool IsSmall(EtcdStatus status) =>
        status.SizeBytes - status.InUseBytes is not { } free || free < Math.Max(MinimumFreeBytes, status.SizeBytes!.Value / 10);

    private static async Task<EtcdStatus> StatusAsync(StepContext context, CancellationToken cancellationToken)
    {
        var result = await context.TryReadAsync(StatusKey, cancellationToken);
        try
        {
            return EtcdStatus.Parse(result.Output) is [var status, ..]
                ? status
                : throw new CommandFailedException(
                    context.Target.HostName,
                    EtcdStepMessages.StatusIsUnreadable,
                    result.ExitCode,
                    result.LastLines(5)
                );
        }
        catch (FormatException e)
        {
            throw new CommandFailedException(context.Target.HostName, EtcdStepMessages.StatusIsUnreadable, result.ExitCode, [e.Message]);
        }
    }
}
