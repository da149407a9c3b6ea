using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>The targets of backups. Secrets are write-only.</summary>
internal static class BackupTargetsApi
{
    public static void Map(RouteGroupBuilder targets)
    {
        var administrator = new NeedsRole(Core.Access.Role.Administrator);
        targets.MapGet("", ListAsync).WithSummary("List targets, without secrets");
        targets.MapPost("", AddAsync).WithMetadata(administrator).WithSummary("Add a target");
        targets
            .MapPut("/{id:guid}", ChangeAsync)
            .WithMetadata(administrator)
            .WithSummary("Replace a target, unless that cuts off its backups; omitted secrets stay");
        targets
            .MapDelete("/{id:guid}", DeleteAsync)
            .WithMetadata(administrator)
            .WithSummary("Forget a target; files stay. If it has backups, only with force");
        targets.MapPost("/{id:guid}/test", TestAsync).WithSummary("Write, read and delete a file; status 409 has the reason of a failure");
        targets.MapPost("/host-key", ReadHostKeyAsync).WithMetadata(administrator).WithSummary("Read the key of an SFTP server");
    }

    public static (BackupTarget Target, TargetSecrets Secrets) Read(TargetBody body) =>
        (
            new(body.Name?.Trim() ?? "") { S3 = body.S3?.ToCore(), Sftp = body.Sftp?.ToCore() },
            new(body.S3?.SecretKey ?? body.Sftp?.Password, body.Sftp?.PrivateKey)
        );

    private static async Task<Page<TargetAnswer>> ListAsync(
        int? skip,
        int? take,
        BackupTargetService targets,
        CancellationToken cancellationToken
    ) => Page<TargetAnswer>.Of(await targets.ListAsync(cancellationToken), skip, take, TargetAnswer.Of);

    private static async Task<Created<TargetAnswer>> AddAsync(
        TargetBody body,
        BackupTargetService targets,
        CancellationToken cancellationToken
    )
    {
        var (target, secrets) = Read(body);
        await targets.AddAsync(target, secrets, cancellationToken);
        return TypedResults.Created($"{ApiRoutes.Root}/backups/targets", TargetAnswer.Of(target));
    }

    private static async Task<TargetAnswer> ChangeAsync(
        Guid id,
        TargetBody body,
        BackupTargetService targets,
        CancellationToken cancellationToken
    )
    {
        var (target, secrets) = Read(body);
        await targets.ChangeAsync(target with { Id = id }, secrets, cancellationToken);
        return TargetAnswer.Of(target with { Id = id });
    }

    private static async Task<NoContent> DeleteAsync(Guid id, bool? force, BackupTargetService targets, CancellationToken cancellationToken)
    {
        await targets.DeleteAsync(id, force == true, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> TestAsync(Guid id, BackupTargetService targets, CancellationToken cancellationToken)
    {
        await targets.TestAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<SftpHostKey> ReadHostKeyAsync(
        SftpServer body,
        BackupTargetService targets,
        CancellationToken cancellationToken
    ) => new(await targets.ReadHostKeyAsync(body.Host ?? "", body.Port ?? SftpBody.DefaultPort, cancellationToken));
}
