using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>Backups, their schedules and the recovery key. Making and restoring one are changes of a cluster.</summary>
internal static class BackupsApi
{
    public static void Map(RouteGroupBuilder api)
    {
        var administrator = new NeedsRole(Core.Access.Role.Administrator);
        var backups = api.MapGroup("/backups").WithTags("Backups");
        backups.MapGet("", ListAsync).WithSummary("List backups, newest first: of one cluster, or of all and the panel");
        backups
            .MapGet("/{id:guid}/file", FileAsync)
            .WithMetadata(administrator)
            .Produces<Stream>(StatusCodes.Status200OK, "application/octet-stream")
            .WithSummary("Download a backup's encrypted file");
        backups.MapDelete("/{id:guid}", DeleteAsync).WithMetadata(administrator).WithSummary("Delete a backup and its file");
        backups
            .MapPost("/import", ImportAsync)
            .WithMetadata(administrator)
            .WithSummary("Import a file on a target, and its cluster if that is unknown");
        backups
            .MapPost("/recovery-key", CreateKeyAsync)
            .WithMetadata(administrator)
            .WithSummary("Get a key for all future backups that nobody has seen before");
        backups
            .MapPost("/recovery-key/show", ShowKeyAsync)
            .WithMetadata(administrator)
            .WithSummary("Get the recovery key, until an administrator confirms having saved it");
        backups
            .MapPost("/recovery-key/confirm", ConfirmKeyAsync)
            .WithMetadata(administrator)
            .WithSummary("Confirm with your copy that you have saved the recovery key");
        backups.MapGet("/recovery-key", DescribeKeyAsync).WithSummary("Get the fingerprint and date of the recovery key");
        backups.MapPost("/recovery-key/test", TestKeyAsync).WithMetadata(administrator).WithSummary("Test your copy of a recovery key");
        backups
            .MapGet("/schedule", (BackupService service, CancellationToken cancellationToken) =>
                GetScheduleAsync(Backup.OfPanel, service, cancellationToken)
            )
            .WithSummary("Get the schedule of the panel's own backups");
        backups
            .MapPut("/schedule", (ScheduleBody body, BackupService service, CancellationToken cancellationToken) =>
                SaveScheduleAsync(Backup.OfPanel, body, service, cancellationToken)
            )
            .WithMetadata(administrator)
            .WithSummary("Change the schedule of the panel's own backups");

        var schedule = api.MapGroup("/clusters/{id:guid}/backups/schedule").WithTags("Backups");
        schedule.MapGet("", GetScheduleAsync).WithSummary("Get the schedule of a cluster's backups");
        schedule.MapPut("", SaveScheduleAsync).WithSummary("Change it; target and retention need an Administrator");
        api.MapGet("/clusters/{id:guid}/backups/panel-node", FindPanelNodeAsync)
            .WithTags("Backups")
            .WithMetadata(new NeedsRole(Core.Access.Role.Operator))
            .WithSummary("Get the node on which the panel runs, and what to copy from it");
        BackupTargetsApi.Map(backups.MapGroup("/targets"));
    }

    public static async Task<FileStreamHttpResult> FileAsync(
        Guid id,
        BackupService backups,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var (backup, file) = await backups.DownloadAsync(id, cancellationToken);
        response.Headers.CacheControl = "no-store";
        return TypedResults.File(file, "application/octet-stream", backup.FileName);
    }

    private static async Task<Page<BackupAnswer>> ListAsync(
        Guid? clusterId,
        int? skip,
        int? take,
        BackupService backups,
        CancellationToken cancellationToken
    ) => Page<BackupAnswer>.Of(await backups.ListAsync(clusterId, cancellationToken), skip, take, BackupAnswer.Of);

    private static async Task<NoContent> DeleteAsync(Guid id, BackupService backups, CancellationToken cancellationToken)
    {
        await backups.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<BackupAnswer> ImportAsync(ImportBody body, BackupImport import, CancellationToken cancellationToken) =>
        BackupAnswer.Of(
            await import.ImportAsync(
                body.TargetId ?? BackupTarget.Disk.Id,
                body.File,
                body.RecoveryKey,
                body.CredentialId,
                cancellationToken
            )
        );

    private static async Task<RecoveryKeyAnswer> CreateKeyAsync(BackupService backups, CancellationToken cancellationToken) =>
        new(await backups.CreateRecoveryKeyAsync(cancellationToken));

    private static async Task<Contracts.RecoveryKeyFacts> DescribeKeyAsync(BackupService backups, CancellationToken cancellationToken) =>
        await backups.DescribeRecoveryKeyAsync(cancellationToken) is { } key
            ? new(key.Fingerprint, key.Since, key.IsSaved)
            : new(null, null, false);

    private static async Task<RecoveryKeyAnswer> ShowKeyAsync(BackupService backups, CancellationToken cancellationToken) =>
        new(await backups.ShowRecoveryKeyAsync(cancellationToken));

    private static async Task<Contracts.RecoveryKeyFacts> ConfirmKeyAsync(
        RecoveryKeyBody body,
        BackupService backups,
        CancellationToken cancellationToken
    )
    {
        await backups.ConfirmRecoveryKeyAsync(body.RecoveryKey, cancellationToken);
        return await DescribeKeyAsync(backups, cancellationToken);
    }

    private static async Task<RecoveryKeyTest> TestKeyAsync(
        RecoveryKeyBody body,
        BackupService backups,
        CancellationToken cancellationToken
    )
    {
        var (fingerprint, isCurrent, opened, all) = await backups.TestRecoveryKeyAsync(body.RecoveryKey, cancellationToken);
        return new(fingerprint, isCurrent, opened, all);
    }

    private static async Task<PanelNodeAnswer> FindPanelNodeAsync(Guid id, PanelNodeService service, CancellationToken cancellationToken) =>
        await service.FindAsync(id, cancellationToken) is var (node, paths) ? new(node, paths) : new(null, []);

    private static async Task<ScheduleAnswer> GetScheduleAsync(Guid id, BackupService backups, CancellationToken cancellationToken) =>
        ScheduleAnswer.Of(await backups.GetScheduleAsync(id, cancellationToken));

    private static async Task<ScheduleAnswer> SaveScheduleAsync(
        Guid id,
        ScheduleBody body,
        BackupService backups,
        CancellationToken cancellationToken
    )
    {
        var old = await backups.GetScheduleAsync(id, cancellationToken);
        var schedule = old with
        {
            Cron = body.Cron ?? old.Cron,
            TimeZone = body.TimeZone ?? old.TimeZone,
            TargetId = body.TargetId ?? old.TargetId,
            KeepCount = body.KeepCount ?? old.KeepCount,
            KeepDays = body.KeepDays ?? old.KeepDays,
        };
        return ScheduleAnswer.Of(await backups.SaveScheduleAsync(schedule, cancellationToken));
    }
}
