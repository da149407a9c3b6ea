using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Hosts;

/// <summary>Manages the inventory: adds hosts, approves their keys and reads their facts.</summary>
public sealed class HostService(
    IAccess access,
    IHostStore store,
    ICredentialStore credentials,
    IHostSessions sessions,
    ITryLimits tries,
    TimeProvider time
)
{
    private readonly CredentialUse _credentialUse = new(credentials, tries, time);

    /// <summary>All hosts, sorted by name.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<Host>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListAsync(cancellationToken);
    }

    /// <summary>The host with this ID, or null.</summary>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<Host?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.FindAsync(id, cancellationToken);
    }

    /// <summary>Adds all hosts or none. Their keys must then be read and approved.</summary>
    /// <param name="credentialId">ID of the credential for logging in.</param>
    /// <param name="reenteredSecrets">The credential's secrets, entered again for hosts outside its scope, or null.</param>
    /// <exception cref="InvalidInputException">A field is invalid, or these hosts may not use the credential.</exception>
    /// <exception cref="ConflictException">Another host has the same name or address.</exception>
    public async Task<IReadOnlyList<Host>> AddAsync(
        IReadOnlyList<NewHost> hosts,
        Guid credentialId,
        CredentialSecrets? reenteredSecrets,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (hosts.Count is 0 or > HostList.MaxHosts)
        {
            throw new InvalidInputException("hosts", HostsMessages.HostCountInvalid(HostList.MaxHosts));
        }

        var inventory = await store.ListAsync(cancellationToken);
        var credential = await CheckAsync(
            hosts,
            credentialId,
            BastionRules.Check(hosts.Select(h => h.BastionId), null, inventory),
            cancellationToken
        );
        var scope = await _credentialUse.RequireAsync(credential, hosts, inventory, reenteredSecrets, actor, cancellationToken);
        var added = hosts
            .Select(h => new Host
            {
                Name = h.Name,
                Address = h.Address,
                Port = h.Port,
                User = h.User,
                CredentialId = credentialId,
                BastionId = h.BastionId,
            })
            .ToList();
        await store.AddAsync(
            added,
            actor.Did("host.add", HostsMessages.AuditedHosts(added), null, HostsMessages.HostsAdded(added, credential)),
            cancellationToken
        );
        await SaveScopeAsync(credential, scope, actor, cancellationToken);
        return added;
    }

    /// <summary>Changes how the panel reaches a host. The approved key stays, so another machine receives no secret.</summary>
    /// <param name="id">ID of the host.</param>
    /// <param name="connection">The new values.</param>
    /// <param name="reenteredSecrets">The credential's secrets, entered again if the host is outside its scope, or null.</param>
    /// <exception cref="InvalidInputException">A field is invalid, or this host may not use the credential.</exception>
    /// <exception cref="ConflictException">Another host has the address, this one was removed, or a cluster would be cut off.</exception>
    public async Task<Host> ChangeAsync(
        Guid id,
        HostConnection connection,
        CredentialSecrets? reenteredSecrets,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var host = await RequireAsync(id, cancellationToken);
        var inventory = await store.ListAsync(cancellationToken);
        var target = new NewHost(host.Name, connection.Address, connection.Port, connection.User, connection.BastionId);
        var credential = await CheckAsync(
            [target],
            connection.CredentialId,
            BastionRules.Check([target.BastionId], host, inventory),
            cancellationToken
        );
        var moves = (target.Address, target.Port, target.BastionId) != (host.Address, host.Port, host.BastionId);
        var scope = credential.Scope;
        if (moves || credential.Id != host.CredentialId)
        {
            if (actor.Role < Role.Administrator && BastionRules.Behind(host, inventory) is { } other)
            {
                // Another machine in its place would also receive the logins to the hosts behind it.
                throw new InvalidInputException("address", HostsMessages.BastionMoved(host, other));
            }

            scope = await _credentialUse.RequireAsync(credential, [target], inventory, reenteredSecrets, actor, cancellationToken);
        }

        var before = HostsMessages.HostConnection(host, await FindCredentialAsync(host.CredentialId, cancellationToken), inventory);
        var stored = host.CopyWith(host.AnsweredAt, host.LastError);
        (host.Address, host.Port, host.User) = (target.Address, target.Port, target.User);
        (host.CredentialId, host.BastionId) = (credential.Id, target.BastionId);
        if (moves)
        {
            // The key was seen at the previous address.
            host.SeenKey = host.TrustedKey;
        }

        if (moves || (host.User, host.CredentialId) != (stored.User, stored.CredentialId))
        {
            await new ClusterLogins(store, credentials, sessions).CheckHostAsync(stored, host, cancellationToken);
        }

        await store.UpdateAsync(
            host,
            actor.Did("host.change", HostsMessages.AuditedHost(host), before, HostsMessages.HostConnection(host, credential, inventory)),
            cancellationToken
        );
        await SaveScopeAsync(credential, scope, actor, cancellationToken);
        return host;
    }

    /// <summary>Adds labels to hosts, and removes others.</summary>
    /// <param name="ids">IDs of the hosts.</param>
    /// <param name="add">Labels to add, separated by commas, or null.</param>
    /// <param name="remove">Labels to remove, or null.</param>
    /// <exception cref="InvalidInputException">A label is invalid.</exception>
    /// <exception cref="ConflictException">Somebody else changed a host in the meantime. Those before it have the labels.</exception>
    public async Task LabelAsync(IReadOnlyCollection<Guid> ids, string? add, string? remove, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var changes = (await store.ListAsync(cancellationToken))
            .Where(h => ids.Contains(h.Id))
            .Select(h => (Host: h, Before: h.Labels, After: HostLabels.Change(h.Labels, add, remove)))
            .Where(c => c.Before != c.After)
            .ToList();
        foreach (var (host, before, after) in changes)
        {
            host.Labels = after;
            await store.UpdateAsync(host, actor.Did("host.label", HostsMessages.AuditedHost(host), before, after), cancellationToken);
        }
    }

    /// <summary>Deletes a host from the inventory.</summary>
    /// <exception cref="ConflictException">The host is in a cluster.</exception>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (await store.FindAsync(id, cancellationToken) is { } host)
        {
            await store.DeleteAsync(id, actor.Did("host.delete", HostsMessages.AuditedHost(host), host.Endpoint), cancellationToken);
        }
    }

    /// <summary>Reads the key that the host presents and stores it as seen. The panel only exchanges keys and does not log in.</summary>
    /// <returns>The stored host, with <see cref="Host.SeenKey"/> or <see cref="Host.LastError"/> set.</returns>
    public async Task<Host> ReadKeyAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var host = await RequireAsync(id, cancellationToken);
        try
        {
            host.SeenKey = await sessions.ReadHostKeyAsync(host, cancellationToken);
            host.LastError = null;
        }
        catch (HostException e)
        {
            // Nothing secret was sent now, but the host may know the secrets from an earlier login.
            var (_, secrets) = await credentials.OpenAsync(host.CredentialId, cancellationToken);
            host.LastError = new Redactor(secrets.All()).Clean(e.Reason);
        }

        await store.UpdateAsync(host, null, cancellationToken);
        return host;
    }

    /// <summary>Approves the key that the user has compared.</summary>
    /// <param name="id">ID of the host.</param>
    /// <param name="fingerprint">Fingerprint of that key.</param>
    /// <param name="replace">True to replace a key that was approved before. Users must request this explicitly.</param>
    /// <exception cref="ConflictException">
    /// The host has presented another key since then, or another key is approved and <paramref name="replace"/> is false.
    /// </exception>
    /// <exception cref="AccessDeniedException">
    /// The caller lacks the role, or has not entered the password that the replacement of a key needs.
    /// </exception>
    public async Task<Host> TrustAsync(Guid id, string fingerprint, bool replace, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var host = await RequireAsync(id, cancellationToken);
        if (host.SeenKey is null || host.SeenKey.Fingerprint != fingerprint)
        {
            throw new ConflictException(HostsMessages.FingerprintOutdated(host));
        }

        var before = host.TrustedKey;
        var replaces = before is not null && before != host.SeenKey;
        if (replaces && !replace)
        {
            throw new ConflictException(HostsMessages.OtherKeyApproved(host, before!));
        }

        if (replaces)
        {
            await access.ConfirmAsync(actor, HostsMessages.ApprovingChangedKey, cancellationToken);
        }

        host.TrustedKey = host.SeenKey;
        await store.UpdateAsync(
            host,
            actor.Did(
                replaces ? "host-key.replace" : "host-key.approve",
                HostsMessages.AuditedHost(host),
                before?.Fingerprint,
                fingerprint
            ),
            cancellationToken
        );
        return host;
    }

    /// <summary>Approves the keys that a <c>known_hosts</c> file has for hosts without an approved key.</summary>
    /// <param name="knownHosts">The text of the file.</param>
    /// <param name="ids">IDs of the hosts, or null for all.</param>
    /// <returns>The hosts that had no approved key.</returns>
    /// <exception cref="InvalidInputException">The text has no host key.</exception>
    /// <exception cref="ConflictException">Somebody else changed a host in the meantime. Those before it are approved.</exception>
    public async Task<IReadOnlyList<KnownHostResult>> ApproveKnownAsync(
        string knownHosts,
        IReadOnlyCollection<Guid>? ids,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var known = KnownHosts.Parse(knownHosts);
        var results = new List<KnownHostResult>();
        foreach (var host in (await store.ListAsync(cancellationToken)).Where(h => h.TrustedKey is null && ids?.Contains(h.Id) != false))
        {
            var keys = known.KeysOf(host);
            var seen = host.SeenKey;
            var problem =
                seen is not null && known.IsRevoked(seen) ? HostsMessages.KnownHostRevoked(host, seen)
                : keys.Count == 0 ? HostsMessages.KnownHostMissing(host)
                : seen is not null && !keys.Contains(seen) && keys.Any(k => k.Algorithm == seen.Algorithm)
                    ? HostsMessages.KnownHostDiffers(host, seen)
                : null;
            if (problem is not null)
            {
                results.Add(new(host, problem));
                continue;
            }

            // A host has several keys. It presents the approved one when the panel requests its type.
            host.TrustedKey = host.SeenKey = seen is not null && keys.Contains(seen) ? seen : keys[0];
            await store.UpdateAsync(
                host,
                actor.Did("host-key.approve", HostsMessages.AuditedHost(host), null, HostsMessages.KeyFromKnownHosts(host.TrustedKey)),
                cancellationToken
            );
            results.Add(new(host, null));
        }

        return results;
    }

    /// <summary>Logs in, becomes root and reads the host's facts. Stores a failure in <see cref="Host.LastError"/>.</summary>
    public async Task<Host> ProbeAsync(Guid id, CancellationToken cancellationToken) =>
        (await ProbeAsync(id, null, cancellationToken)).Host;

    /// <summary>Reads the host's facts, and runs another script in the same command, which costs the host less than a second one.</summary>
    /// <returns>The stored host, and the output of both scripts if they ran.</returns>
    internal async Task<(Host Host, CommandResult? Result)> ProbeAsync(Guid id, HostCommand? next, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var host = await RequireAsync(id, cancellationToken);
        var command = HostFactsScript.Command;
        if (next is not null)
        {
            command = command with { Script = $"{command.Script}\n{next.Script}", Timeout = command.Timeout + next.Timeout };
        }

        CommandResult? result = null;
        try
        {
            await using var session = await sessions.ConnectAsync(host, cancellationToken);
            result = await session.RunAsync(command, cancellationToken);
            host.Facts = HostFactsScript.Parse(host.Name, result, result.StartedAt ?? time.GetUtcNow()).Clean(result.Redactor) with
            {
                GeneratedName = host.Facts?.GeneratedName,
                OldSshAlgorithms = session.OldAlgorithms,
                ForbidsForwarding = !await session.AllowsForwardingAsync(cancellationToken),
            };
            host.AnsweredAt = host.FactsAt = time.GetUtcNow();
            host.LastError = null;
        }
        catch (HostException e)
        {
            var suffices =
                e is HostAuthenticationException { LoggedIn: true }
                && BastionRules.Behind(host, await store.ListAsync(cancellationToken)) is not null;
            host.LastError = suffices ? null : e.Reason;
            host.SeenKey = e is HostKeyChangedException changed ? changed.Seen : host.SeenKey;
        }

        await store.UpdateAsync(host, null, cancellationToken);
        var isRenamed = await store.AdoptHostNameAsync(host, actor, cancellationToken);
        return (isRenamed ? await RequireAsync(id, cancellationToken) : host, result);
    }

    private async Task<Credential> CheckAsync(
        IReadOnlyList<NewHost> hosts,
        Guid credentialId,
        IEnumerable<FieldError> others,
        CancellationToken cancellationToken
    )
    {
        var errors = hosts.SelectMany(HostRules.Check).Concat(others).ToList();
        var credential = await FindCredentialAsync(credentialId, cancellationToken);
        if (credential is null)
        {
            errors.Add(new("credentialId", HostsMessages.CredentialMissing));
        }

        InvalidInputException.ThrowIfAny(errors);
        return credential!;
    }

    private async Task<Credential?> FindCredentialAsync(Guid id, CancellationToken cancellationToken) =>
        (await credentials.ListAsync(cancellationToken)).FirstOrDefault(c => c.Id == id);

    // Extends the credential's scope, so that a user who removes one of these hosts can add it again without the secrets.
    private async Task SaveScopeAsync(Credential credential, CredentialScope? scope, Actor actor, CancellationToken cancellationToken)
    {
        var before = credential.Scope;
        if (scope is null || scope == before)
        {
            return;
        }

        try
        {
            credential.Scope = scope;
            await credentials.UpdateAsync(
                credential,
                null,
                actor.Did("credential.scope", HostsMessages.AuditedCredential(credential), before?.Text, scope.Text),
                cancellationToken
            );
        }
        catch (ConflictException)
        {
            // Somebody else changed the credential at the same time. Their scope is kept.
        }
    }

    private async Task<Host> RequireAsync(Guid id, CancellationToken cancellationToken) =>
        await store.FindAsync(id, cancellationToken) ?? throw new ConflictException(HostsMessages.HostRemoved);
}
