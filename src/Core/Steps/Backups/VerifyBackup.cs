using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Reads the deployment's backup back from its target, restores it into a scratch etcd, and checks its files.</summary>
internal sealed class VerifyBackup : IStep
{
    private const string Work = HostDirectories.Root + "/verify-backup";
    private const int MaxKinds = 5000;

    private static readonly BackgroundCommand Verify = new("verify");
    private static readonly ReadCommand ReadObjects = new("objects");
    private static readonly ChangeCommand Remove = new("remove");

    public string Key => "verify-backup";

    public Message Title => BackupStepMessages.VerifyBackupTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var sandbox = ContainerRuntimes.Of(input.Spec).Sandbox;
        return
        [
            SnapshotFile.Plan(Work),
            Verify.Plan(
                BackupStepMessages.RestoreIntoScratch,
                ShellScript.Text("verify-snapshot", ("SANDBOX", sandbox), ("WORK", Work)),
                minutes: 60
            ),
            ReadObjects.Plan(BackupStepMessages.ReadObjects, $"cat {Work}/objects"),
            Remove.Plan(BackupStepMessages.RemoveScratch, $"{sandbox}\nend_sandbox\nrm -rf {Work}"),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        if (await context.Backups.FindAsync(context.DeploymentId, context.Stopped) is not { VerifiedAt: not null })
        {
            try
            {
                await VerifyAsync(context);
            }
            catch (HostException e) when (e.Kind is FailureKind.Permanent or FailureKind.Configuration)
            {
                await context.ChangeAsync(Remove);
                throw;
            }
        }

        await context.ChangeAsync(Remove);
    }

    public Task AfterStopAsync(StepContext context) => context.ChangeAsync(Remove);

    /// <summary>Parses lines such as <c>pods 12</c>.</summary>
    public static Dictionary<string, int> ParseObjects(string output) =>
        HostAnswer
            .List(BackupStepMessages.Objects, output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => l.Split(' ')), MaxKinds)
            .DistinctBy(words => words[0])
            .ToDictionary(
                words => HostAnswer.Text(BackupStepMessages.Objects, words[0], 330),
                words => (int)HostAnswer.Number(BackupStepMessages.Objects, words[^1], 1, 100_000_000)
            );

    private static async Task VerifyAsync(StepContext context)
    {
        var archive = await SnapshotFile.SendAsync(context, context.DeploymentId);
        await context.ForgetBackgroundAsync(Verify);
        await context.RunInBackgroundAsync(Verify);
        var result = await context.FetchAsync(ReadObjects);
        var objects = HostAnswer.Read(
            context.Target.HostName,
            BackupStepMessages.Objects,
            result.Redactor.Clean(result.Output),
            ParseObjects
        );
        if (archive.Manifest.Joins is not null && archive.Master.WhyNotEnough(archive.Manifest, context.Target) is { } why)
        {
            var reason = BackupStepMessages.Failed(BackupStepMessages.NotEnough, why);

            // A lost file can be the very reason for a restore, which this must not prevent.
            if (await context.Backups.FindAsync(context.DeploymentId, context.Stopped) is not { Origin: BackupOrigin.BeforeRestore })
            {
                throw new BackupFailedException(context.Target.HostName, reason);
            }

            await context.SayAsync(reason);
            return;
        }

        await context.Backups.MarkVerifiedAsync(context.DeploymentId, objects, context.Stopped);
        await context.SayAsync(BackupStepMessages.BackupVerified(objects.Values.Sum(v => (long)v), objects.Count));
    }
}
