using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Fixes hosts for the preflight checks. Each host keeps the commands that undo its fixes. They run when a user requests it, or when the
/// host is cleaned.
/// </summary>
public sealed class HostFixService(IAccess access, IHostStore hosts, IHostSessions sessions, IAuditStore audit)
{
    // A package manager first downloads the lists of its repositories.
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    /// <summary>Runs a command that a check offers for a host.</summary>
    /// <param name="hostId">ID of the host.</param>
    /// <param name="key">Key of the check.</param>
    /// <param name="script">The command, from the result of the check. The panel runs no other.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="InvalidInputException">There is no such check.</exception>
    /// <exception cref="ConflictException">The host was deleted, or the panel does not offer this command for it.</exception>
    /// <exception cref="HostException">The host is unreachable, belongs to a cluster, or the command failed.</exception>
    public async Task FixAsync(Guid hostId, string key, string script, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var (host, check) = await FindAsync(hostId, key, cancellationToken);
        var offered = check is PreflightCheck ofFacts && host.Facts is { } facts ? ofFacts.Fixes(host, facts) : [];
        var fix = offered.FirstOrDefault(f => f.Script == script) ?? throw new ConflictException(PreflightMessages.FixNotOffered(host));
        await RunAsync(actor, "host.fix", host, check, FixCommand(check, fix), script, cancellationToken);
    }

    /// <summary>Undoes all fixes of a check on a host.</summary>
    /// <param name="hostId">ID of the host.</param>
    /// <param name="key">Key of the check.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="InvalidInputException">There is no such check.</exception>
    /// <exception cref="ConflictException">The host was deleted.</exception>
    /// <exception cref="HostException">The host is unreachable, belongs to a cluster, or a command failed.</exception>
    public async Task UndoAsync(Guid hostId, string key, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var (host, check) = await FindAsync(hostId, key, cancellationToken);
        await RunAsync(actor, "host.undo-fix", host, check, UndoCommand(check), null, cancellationToken);
    }

    /// <summary>The command that fixes a host. It receives the way back on standard input.</summary>
    internal static HostCommand FixCommand(Check check, HostFix fix) =>
        new(PreflightMessages.FixHost(check), ShellScript.Text("fix-host", ("CHECK", check.Key), ("SCRIPT", fix.Script)), Timeout)
        {
            Input = Encoding.UTF8.GetBytes(fix.Undo + "\n"),
        };

    /// <summary>The command that undoes the fixes of a check.</summary>
    internal static HostCommand UndoCommand(Check check) =>
        new(PreflightMessages.UndoFix(check), ShellScript.Text("undo-fix", ("CHECK", check.Key)), Timeout);

    private async Task<(Host, Check)> FindAsync(Guid hostId, string key, CancellationToken cancellationToken) =>
        PreflightChecks.All.FirstOrDefault(c => c.Key == key) is { } check
            ? (await hosts.FindAsync(hostId, cancellationToken) ?? throw new ConflictException(HostsMessages.HostRemoved), check)
            : throw new InvalidInputException("check", PreflightMessages.CheckUnknown);

    // The host is not part of a database transaction. The log therefore first gets the request, and then the result.
    private async Task RunAsync(
        Actor actor,
        string action,
        Host host,
        Check check,
        HostCommand command,
        string? script,
        CancellationToken cancellationToken
    )
    {
        var target = PreflightMessages.AuditedFix(host, check);
        await audit.AddAsync(actor.Asked(action, target), cancellationToken);
        try
        {
            await using var session = await sessions.OpenAsync(host, cancellationToken);
            var result = await session.RunAsync(command, cancellationToken);
            if (!result.Succeeded)
            {
                throw new CommandFailedException(host.Name, command.Summary, result.ExitCode, result.LastLines(1));
            }
        }
        catch (HostException e)
        {
            await audit.AddAsync(actor.Failed(action, target, e.Reason), CancellationToken.None);
            throw;
        }

        await audit.AddAsync(actor.Did(action, target, null, script), CancellationToken.None);
    }
}
