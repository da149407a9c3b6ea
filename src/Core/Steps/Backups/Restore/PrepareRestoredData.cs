using System.Globalization;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Makes a data directory from a backup, beside the one that etcd uses.</summary>
internal sealed class PrepareRestoredData : IStep<RestoreSource>
{
    /// <summary>In etcd's folder, so that the data only needs another name later.</summary>
    public const string Work = "/var/lib/etcd/clusterpanel-restore";

    private static readonly DateTimeOffset RevisionZero = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly ReadCommand<string> PreparedBy = new("prepared", id => id);
    private static readonly BackgroundCommand Prepare = new("prepare");

    public string Key => "prepare-restored-data";

    public Message Title => RestoreStepMessages.PrepareRestoredDataTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Restore;

    public StepImpact Impact => StepImpact.Prepares;

    public static string PeerOf(ClusterMember master) => $"https://{master.Address}:2380";

    public static string PeersOf(IEnumerable<ClusterMember> masters) => string.Join(',', masters.Select(m => $"{m.NodeName}={PeerOf(m)}"));

    /// <summary>
    /// The first revision after a restore, which must exceed all that clients have seen. A fixed increment would repeat revisions if a
    /// backup is restored twice. Microseconds pass faster than etcd writes, and stay exact in JavaScript for centuries.
    /// </summary>
    public static long FirstRevision(DateTimeOffset requested) => (long)(requested - RevisionZero).TotalSeconds * 1_000_000;

    public RestoreSource DefaultArguments(PlanInput input) => new(Guid.Empty, PeersOf(input.Spec.ControlPlane));

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, RestoreSource arguments) =>
        [
            PreparedBy.Plan(RestoreStepMessages.CheckPrepared, ShellScript.Text("check-prepared", ("WORK", Work))),
            SnapshotFile.Plan(Work),
            Prepare.Plan(
                RestoreStepMessages.PrepareData,
                ShellScript.Text(
                    "prepare-restored-data",
                    ("SANDBOX", ContainerRuntimes.Of(input.Spec).Sandbox),
                    ("WORK", Work),
                    ("NODE", target.NodeName),
                    ("PEER", PeerOf(target)),
                    ("PEERS", arguments.Peers)
                ),
                minutes: 60,
                input: RestoreStepMessages.TokenAndRevision
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        var token = context.DeploymentId.ToString();
        if (await context.ReadAsync(PreparedBy) == token)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        await SnapshotFile.SendAsync(context, context.Arguments<RestoreSource>().BackupId);
        await context.ForgetBackgroundAsync(Prepare);
        var input = string.Create(CultureInfo.InvariantCulture, $"{token} {FirstRevision(context.RequestedAt)}\n");
        await context.RunInBackgroundAsync(Prepare, Encoding.ASCII.GetBytes(input));
    }
}
