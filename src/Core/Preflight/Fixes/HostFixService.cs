using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Fixes hosts for the preflight checks. Each host keeps the commands that undo its fixes. They run when a user requests it, or when the
/// host is cleaned.
/// </summary>
public sealed class HostFixService(IAccess access, IHostStore hosts, IClusterStore clusters, IHostSessions sessions, IAuditStore audit)
{
    // A package manager first downloads the lists of its repositories.
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    /// <summary>Runs a command that a check offers for a host.</summary>
    /// <param name="hostId">ID of the host.</param>
    /// <param name="key">Key of the check.</param>
    /// <param name="script">The command, from the result of the check. The panel runs no other.</param>
    /// <param name="input">What the user has entered for <see cref="HostFix.Input"/>, or null.</param>
    /// <exception cref="InvalidInputException">There is no such check, or the input is invalid.</exception>
    /// <exception cref="ConflictException">The host was deleted or is in use, or the panel does not offer this command for it.</exception>
    /// <exception cref="HostException">The host is unreachable, belongs to a cluster, or the command failed.</exception>
    public async Task FixAsync(Guid hostId, string key, string script, string? input, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var (host, check) = await FindAsync(hostId, key, cancellationToken);
        var offered = check is PreflightCheck ofFacts && host.Facts is { } facts ? ofFacts.Fixes(host, facts) : [];
        var fix = offered.FirstOrDefault(f => f.Script == script) ?? throw new ConflictException(PreflightMessages.FixNotOffered(host));
        fix = WithInput(fix, host, input?.Trim() ?? "");
        var owner = fix.Input == FixInput.HostName ? await AllowRemovalAsync(actor, host, check, cancellationToken) : "";
        var command = fix.Undo.Length > 0 ? FixCommand(check, fix) : FinalCommand(check, fix, owner);
        await RunAsync(actor, "host.fix", host, check, command, fix.Script, cancellationToken);
    }

    /// <summary>Undoes all fixes of a check on a host.</summary>
    /// <param name="hostId">ID of the host.</param>
    /// <param name="key">Key of the check.</param>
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

    /// <summary>The command for a fix that cannot be undone. It runs only if the host has this owner: panel and cluster, or none.</summary>
    internal static HostCommand FinalCommand(Check check, HostFix fix, string owner) =>
        new(
            PreflightMessages.FixHost(check),
            ShellScript.Text(
                "fix-host-for-good",
                ("OWNER", ShellText.Quote(owner)),
                ("OTHER_OWNER", FixRefusal.OtherOwner),
                ("SCRIPT", fix.Script)
            ),
            Timeout
        );

    /// <summary>The command that undoes the fixes of a check.</summary>
    internal static HostCommand UndoCommand(Check check) =>
        new(PreflightMessages.UndoFix(check), ShellScript.Text("undo-fix", ("CHECK", check.Key)), Timeout);

    private static HostFix WithInput(HostFix fix, Host host, string input) =>
        fix.Input switch
        {
            FixInput.HostName when input != host.Name => throw new InvalidInputException("input", FixMessages.NameNotConfirmed(host)),
            FixInput.Nameserver when !DnsCheck.IsUsable(input) => throw new InvalidInputException("input", FixMessages.NameserverInvalid),
            FixInput.Nameserver => fix with { Script = $"nameserver={ShellText.Quote(input)}\n{fix.Script}" },
            _ => fix,
        };

    // Returns the owner whose cluster may be removed.
    private async Task<string> AllowRemovalAsync(Actor actor, Host host, Check check, CancellationToken cancellationToken)
    {
        if ((await clusters.ListAsync(cancellationToken)).FirstOrDefault(c => EarlierKubernetes.IsPartOf(c, host)) is { } cluster)
        {
            var reason = FixMessages.HostIsMember(host, cluster.Name);
            await audit.AddAsync(actor.Failed("host.fix", PreflightMessages.AuditedFix(host, check), reason), cancellationToken);
            throw new ConflictException(reason);
        }

        if (host.Facts?.Owner is not { } owner)
        {
            return "";
        }

        // As for taking over a host from another panel.
        await access.RequireAsync(Role.Administrator, cancellationToken);
        return string.Join(' ', owner.Split(' ').Take(2));
    }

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
            if (FixRefusal.Of(host, result) is { } refusal)
            {
                throw new ConflictException(refusal);
            }

            if (!result.Succeeded)
            {
                throw new CommandFailedException(host.Name, command.Summary, result.ExitCode, result.LastLines(1));
            }
        }
        catch (Exception e) when (e is HostException or ConflictException)
        {
            await audit.AddAsync(actor.Failed(action, target, e.Reason), CancellationToken.None);
            throw;
        }

        await audit.AddAsync(actor.Did(action, target, null, script), CancellationToken.None);
    }
}
