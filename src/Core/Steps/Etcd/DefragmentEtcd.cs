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
internal sealed class DefragmentEtcd : IStep
{
    // A file is never completely full. Less free space than this does not justify a defragmentation.
    private const long MinimumFreeBytes = 16L << 20;

    private static readonly ReadCommand ReadStatus = new("status");
    private static readonly ChangeCommand Defragment = new("defragment");

    public string Key => "defragment-etcd";

    public Message Title => EtcdStepMessages.DefragmentEtcdTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.PlanMembers,
            ReadStatus.Plan(EtcdStepMessages.ReadDatabaseSize, ShellScript.Text("etcd-status")),
            Defragment.Plan(
                EtcdStepMessages.DefragmentMember,
                ShellScript.Text("defragment-etcd", ("MINUTES", EtcdText.SnapshotMinutes)),
                minutes: EtcdCommands.SnapshotMinutes
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(
            new Wait(EtcdStepMessages.MemberAndMajorityAreHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async () =>
                await EtcdCommands.TryReadAsync(context, context.Target) is not { } members ? EtcdStepMessages.EtcdIsUnresponsive
                : EtcdMemberList.Of(members, context.Target) is { Healthy: true } && EtcdQuorum.WhyLost(members) is null ? null
                : EtcdMemberList.Describe(members)
        );
        var before = await StatusAsync(context);
        if (IsSmall(before))
        {
            await context.SayAsync(EtcdStepMessages.NothingToFree(before));
            return;
        }

        await context.ChangeAsync(Defragment);
        await EtcdCommands.HealthyAsync(context);
        var after = await StatusAsync(context);
        if (!IsSmall(after))
        {
            throw context.Failure(EtcdStepMessages.DefragmentationHadNoEffect, EtcdStepMessages.FileIsStillLarge(after));
        }

        await context.SayAsync(EtcdStepMessages.FileShrank(before, after));
    }

    private static bool IsSmall(EtcdStatus status) =>
        status.SizeBytes - status.InUseBytes is not { } free || free < Math.Max(MinimumFreeBytes, status.SizeBytes!.Value / 10);

    private static async Task<EtcdStatus> StatusAsync(StepContext context)
    {
        var result = await context.TryReadAsync(ReadStatus);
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
