using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Decides whether hosts may use a credential. Otherwise users could enter any address, and the panel would send the password there.
/// </summary>
internal sealed class CredentialUse(ICredentialStore credentials, ITryLimits tries, TimeProvider time)
{
    private static readonly TimeSpan RecentlyStored = TimeSpan.FromHours(1);

    /// <summary>Checks hosts that will use a credential.</summary>
    /// <param name="hosts">The new hosts.</param>
    /// <param name="inventory">All hosts. Another bastion can lead to other machines with the same addresses.</param>
    /// <param name="reenteredSecrets">The credential's secrets as the user has entered them again, or null.</param>
    /// <returns>The credential's scope including these hosts.</returns>
    /// <exception cref="InvalidInputException">A host is outside the scope, and the secrets are missing or wrong.</exception>
    /// <exception cref="TooManyTriesException">Too many recent attempts had wrong secrets.</exception>
    public async Task<CredentialScope> RequireAsync(
        Credential credential,
        IReadOnlyList<NewHost> hosts,
        IReadOnlyList<Host> inventory,
        CredentialSecrets? reenteredSecrets,
        Actor actor,
        CancellationToken cancellationToken
    )
    {
        var places = hosts.Select(h => (h.Address, h.Port)).ToList();
        var scope = credential.Scope ?? CredentialScope.None;
        var outside = places.Where(p => !scope.Covers(p.Address, p.Port)).ToList();
        var bastions = inventory.Where(h => h.CredentialId == credential.Id).Select(h => h.BastionId).ToHashSet();
        var isNewRoute = hosts.Any(h => h.BastionId is not null && !bastions.Contains(h.BastionId));
        if (outside.Count == 0 && !isNewRoute)
        {
            return scope;
        }

        var storedRecently = credential.ChangedBy == actor.Id && time.GetUtcNow() - credential.ChangedAt < RecentlyStored;
        if (actor.Role < Role.Administrator && !storedRecently)
        {
            await ProveAsync(credential, outside, reenteredSecrets, actor, cancellationToken);
        }

        return scope.With(places);
    }

    private async Task ProveAsync(
        Credential credential,
        List<(string Address, int Port)> outside,
        CredentialSecrets? reenteredSecrets,
        Actor actor,
        CancellationToken cancellationToken
    )
    {
        var stored = (await credentials.OpenAsync(credential.Id, cancellationToken)).Secrets;
        if (stored.IsPanelKey)
        {
            // Nobody can enter this key. Its creator may use it anywhere, because a host learns nothing from a login with a key. It would
            // learn sudo's password, though.
            if (credential.ChangedBy == actor.Id && !credential.HasSudoPassword)
            {
                return;
            }

            throw new InvalidInputException(
                "credentialId",
                outside.Count > 0
                    ? HostsMessages.HostsOutsideScopeOfPanelKey(credential, outside)
                    : HostsMessages.BastionNotUsedByPanelKey(credential)
            );
        }

        if (reenteredSecrets?.All().Any() != true)
        {
            throw new InvalidInputException(
                credential.Kind == CredentialKind.Password ? "password" : "privateKey",
                outside.Count > 0 ? HostsMessages.HostsOutsideScope(credential, outside) : HostsMessages.BastionNotUsed(credential)
            );
        }

        var attempt = tries.Begin($"secret:{actor.Id}");
        InvalidInputException.ThrowIfAny(stored.Compare(reenteredSecrets));
        attempt.WasRight();
    }
}
