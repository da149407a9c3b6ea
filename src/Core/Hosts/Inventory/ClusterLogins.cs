namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Refuses an edit of a host or a credential that would lock the panel out of a cluster. A login that fails already does not count, so
/// that users can follow what has changed on the hosts.
/// </summary>
internal sealed class ClusterLogins(IHostStore hosts, ICredentialStore credentials, IHostSessions sessions)
{
    // Each try of a wrong password can count towards a ban, and hosts that share a credential usually change together.
    private const int MaxTried = 3;

    /// <param name="stored">The host as it is.</param>
    /// <param name="edited">The host as it would be.</param>
    /// <exception cref="ConflictException">A cluster needs the host, and only its stored login works.</exception>
    public async Task CheckHostAsync(Host stored, Host edited, CancellationToken cancellationToken)
    {
        if ((await ListUsedAsync(cancellationToken)).Find(u => u.Host.Id == stored.Id) is not { } use)
        {
            return;
        }

        var login = await credentials.OpenAsync(edited.CredentialId, cancellationToken);
        var failure = await TryAsync(use with { Host = edited }, login, cancellationToken);

        // The panel installs a public key only on the hosts that have its credential.
        var awaitsKey =
            edited.CredentialId != stored.CredentialId
            && login.Credential.Kind == CredentialKind.PrivateKey
            && edited.BastionId == stored.BastionId
            && failure is HostAuthenticationException { LoggedIn: false };
        if (failure is not null && !awaitsKey && await WorksAsync(use, cancellationToken))
        {
            throw new ConflictException(HostsMessages.EditLocksOut(stored.Name, use.Clusters, failure.Reason), failure);
        }
    }

    /// <param name="edited">The credential as it would be.</param>
    /// <param name="secrets">Its new secrets, or null if they stay.</param>
    /// <exception cref="ConflictException">A host that a cluster needs accepts only the stored credential.</exception>
    public async Task CheckCredentialAsync(Credential edited, CredentialSecrets? secrets, CancellationToken cancellationToken)
    {
        var uses = (await ListUsedAsync(cancellationToken)).FindAll(u => u.Host.CredentialId == edited.Id);
        if (uses.Count == 0)
        {
            return;
        }

        var login = (edited, secrets ?? (await credentials.OpenAsync(edited.Id, cancellationToken)).Secrets);
        var tried = uses.OrderBy(u => u.Host.LastError is not null).DistinctBy(u => u.Clusters[0]).Take(MaxTried);
        foreach (var use in tried)
        {
            if (await TryAsync(use, login, cancellationToken) is { } failure && await WorksAsync(use, cancellationToken))
            {
                var clusters = uses.SelectMany(u => u.Clusters).Distinct();
                throw new ConflictException(HostsMessages.CredentialLocksOut(use.Host.Name, clusters, failure.Reason), failure);
            }
        }
    }

    // The nodes, and the bastions in front of them.
    private async Task<List<Use>> ListUsedAsync(CancellationToken cancellationToken)
    {
        var clusters = await hosts.ListClusterNamesAsync(cancellationToken);
        var inventory = await hosts.ListAsync(cancellationToken);
        var behind = inventory.Where(h => clusters.ContainsKey(h.Id)).ToLookup(h => h.BastionId, h => clusters[h.Id]);
        return
        [
            .. from host in inventory
            let own = clusters.GetValueOrDefault(host.Id)
            let names = behind[host.Id].Prepend(own).OfType<string>().Distinct().ToList()
            where names.Count > 0
            select new Use(host, names, NeedsRoot: own is not null),
        ];
    }

    private async Task<bool> WorksAsync(Use use, CancellationToken cancellationToken) =>
        await TryAsync(use, await credentials.OpenAsync(use.Host.CredentialId, cancellationToken), cancellationToken) is null;

    // With a connection of its own, because an open one outlasts a change of the password.
    private async Task<HostException?> TryAsync(
        Use use,
        (Credential Credential, CredentialSecrets Secrets) login,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var session = await sessions.OpenAsync(use.Host, login.Credential, login.Secrets, cancellationToken);
            return null;
        }
        catch (HostException e)
        {
            return !use.NeedsRoot && e is HostAuthenticationException { LoggedIn: true } ? null : e;
        }
    }

    private sealed record Use(Host Host, List<string> Clusters, bool NeedsRoot);
}
