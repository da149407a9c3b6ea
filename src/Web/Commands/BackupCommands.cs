using System.CommandLine;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel backups</c>, for clusters. <c>backup</c> and <c>restore</c> are for the panel's own database.</summary>
internal sealed class BackupCommands(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly Argument<Guid> _id = new("ID") { Description = "The backup, from: clusterpanel get backups" };
    private readonly Argument<string> _file = new("FILE") { Description = "A new file; \"-\" is standard output" };
    private readonly Option<string[]> _masters = Flags.New<string[]>("--master", "HOST", "Hosts of the panel that replace all masters");

    public Command Create() =>
        new("backups", "Back up and restore clusters")
        {
            commands.New(
                "create",
                "Back up a cluster, and verify the backup",
                [_flags.Cluster, _flags.Detach, _flags.Verbosity],
                CreateAsync,
                "backups create --cluster prod"
            ),
            commands.New(
                "download",
                "Save a backup's encrypted file",
                [_id, _file],
                s => ClusterCommands.SaveAsync(s.Api, $"/backups/{s.Line.GetValue(_id)}/file", s.Line.GetRequiredValue(_file)),
                "backups download ID prod.tar.gz.gpg"
            ),
            commands.New(
                "restore",
                "Restore a backup, in place or onto other hosts",
                [_id, _masters, _flags.Cluster, .. _flags.OfChanges],
                RestoreAsync,
                "backups restore ID",
                "backups restore ID --master 10.0.0.31-10.0.0.33"
            ),
            commands.New(
                "show-key",
                "Print the recovery key, until an administrator confirms having saved it",
                [],
                async session => Terminal.Print((await session.Api.PostAsync<RecoveryKeyAnswer>("/backups/recovery-key/show")).RecoveryKey),
                "backups show-key"
            ),
            commands.New(
                "confirm-key",
                "Read your copy of the recovery key from standard input, and confirm that you have saved it",
                [],
                ConfirmKeyAsync,
                "backups confirm-key < recovery-key.txt"
            ),
            commands.New("new-key", "Print a new recovery key, which all later backups need", [_flags.Yes], NewKeyAsync, "backups new-key"),
            commands.New(
                "test-key",
                "Read your copy of the recovery key from standard input; exit with 1 unless new backups need it",
                [],
                TestKeyAsync,
                "backups test-key < recovery-key.txt"
            ),
        };

    private static async Task CreateAsync(Session session)
    {
        var started = session.Api.PostAsync<DeploymentAnswer>($"/clusters/{(await session.ClusterAsync()).Id}/backups", new { });
        await session.FollowAsync(await Terminal.WaitAsync("Checking the cluster, and planning…", started));
    }

    private static async Task NewKeyAsync(Session session)
    {
        if (!session.Yes)
        {
            Terminal.Confirm("The key replaces an earlier one for all later backups. Create it?", "--yes");
        }

        Terminal.Print((await session.Api.PostAsync<RecoveryKeyAnswer>("/backups/recovery-key")).RecoveryKey);
    }

    private static RecoveryKeyBody ReadKey()
    {
        if (!Console.IsInputRedirected)
        {
            Terminal.Say("Enter the recovery key:");
        }

        return new(Console.ReadLine());
    }

    private static async Task ConfirmKeyAsync(Session session)
    {
        var key = await session.Api.PostAsync<RecoveryKeyFacts>("/backups/recovery-key/confirm", ReadKey());
        Terminal.Print($"The key {key.Fingerprint} counts as saved, and the panel no longer shows it.");
    }

    private static async Task TestKeyAsync(Session session)
    {
        var test = await session.Api.PostAsync<RecoveryKeyTest>("/backups/recovery-key/test", ReadKey());
        Terminal.Print($"The key {test.Fingerprint} opens {test.Opens} of {test.Backups} backups.");
        if (!test.Current)
        {
            throw new CommandException(
                "New backups need another key. To replace it: clusterpanel backups new-key",
                CommandException.Failed
            );
        }
    }

    private async Task RestoreAsync(Session session)
    {
        var (cluster, backup, masters) = (await session.ClusterAsync(), session.Line.GetValue(_id), HostNames.List(session.Line, _masters));
        var route = $"/clusters/{cluster.Id}/restore";
        var report =
            masters.Length > 0 ? await session.Api.PostAsync<PreflightReport>($"{route}/preflight", new { backup, masters }) : null;
        if (report is { Passed: false })
        {
            throw new CommandException(
                string.Join(
                    '\n',
                    report.Rows.SelectMany(r =>
                        r.Results.Where(c => c.Verdict == Verdict.Failed).Select(c => $"{r.HostName}: {c.Measured}. {c.Fix}")
                    )
                )
            );
        }

        report?.Warnings.ToList().ForEach(warning => Terminal.Print($"Warning: {warning}", "yellow"));
        await session.ChangeAsync(
            route,
            new
            {
                cluster.Name,
                backup,
                masters,
                accept = session.Accepted,
                acceptedWarnings = report?.WarningCodes,
            },
            cluster.Name
        );
    }
}
