using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Gives accounts a role in some namespaces of a cluster, for which they can then fetch personal kubeconfigs.</summary>
public sealed class GrantService(
    IAccess access,
    IGrantStore store,
    IAccountStore accounts,
    IAuditStore audit,
    IClusterRights rights,
    IKubeconfigStore kubeconfigs,
    KubeconfigBindings bindings
)
{
    /// <summary>The caller's grant in a cluster. An administrator sees those of all accounts.</summary>
    public async Task<IReadOnlyList<NamespaceGrant>> ListAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Viewer, cancellationToken);
        return
        [
            .. (await store.ListAsync(clusterId, cancellationToken)).Where(g => actor.Role == Role.Administrator || g.UserId == actor.Id),
        ];
    }

    /// <summary>Gives an account a grant in place of its present one, and revokes the kubeconfigs that exceed it.</summary>
    /// <param name="account">Name of the account.</param>
    /// <param name="enforceBaseline">True to let namespaces enforce Pod Security's level baseline, if the role needs it.</param>
    /// <exception cref="InvalidInputException">A field is invalid, or a namespace is not safe for the role.</exception>
    /// <exception cref="ConflictException">The cluster is not ready, or does not respond.</exception>
    public async Task<NamespaceGrant> SaveAsync(
        Cluster cluster,
        string account,
        KubernetesRole role,
        IReadOnlyList<string> namespaces,
        bool enforceBaseline,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var owner = (await accounts.ListAsync(cancellationToken)).FirstOrDefault(a => IsNamed(a.Name, account))
            ?? throw new InvalidInputException("account", KubeconfigMessages.AccountUnknown(InputText.Shown(account)));
        var grant = new NamespaceGrant(cluster.Id, owner.Id, role, NamespaceRules.Normalize(role, namespaces)) { UserName = owner.Name };
        cluster.ThrowUnlessReady();
        if (cluster.Spec.IsSimulator)
        {
            throw new ConflictException(KubeconfigMessages.Simulated);
        }

        await access.ConfirmAsync(actor, KubeconfigMessages.Granting, cancellationToken);
        var before = (await store.ListAsync(cluster.Id, cancellationToken)).FirstOrDefault(g => g.UserId == owner.Id);

        // Taking rights away must work while the cluster is down.
        var isNarrower = before?.Covers(grant.Role, grant.Namespaces) == true && !grant.Covers(before.Role, before.Namespaces);
        if (!isNarrower)
        {
            await MakeSafeAsync(actor, cluster, grant, enforceBaseline, cancellationToken);
        }

        await store.SaveAsync(grant, actor.Did("grant.save", Audited(grant, cluster), Rights(before), Rights(grant)), cancellationToken);
        await UnbindAsync(grant, cancellationToken);
        return grant;
    }

    /// <summary>Removes a grant, and revokes its kubeconfigs.</summary>
    /// <param name="account">Name of the account.</param>
    /// <exception cref="NotFoundException">The account has no grant in the cluster.</exception>
    public async Task DeleteAsync(Cluster cluster, string account, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var grant = (await store.ListAsync(cluster.Id, cancellationToken)).FirstOrDefault(g => IsNamed(g.UserName, account))
            ?? throw new NotFoundException(KubeconfigMessages.GrantMissing(InputText.Shown(account)));
        await store.DeleteAsync(
            cluster.Id,
            grant.UserId,
            actor.Did("grant.delete", Audited(grant, cluster), Rights(grant)),
            cancellationToken
        );
        await UnbindAsync(grant, cancellationToken);
    }

    private static bool IsNamed(string name, string given) => name.Equals(given, StringComparison.OrdinalIgnoreCase);

    private static Message Audited(NamespaceGrant grant, Cluster cluster) => KubeconfigMessages.AuditedGrant(grant.UserName, cluster.Name);

    private static Message? Rights(NamespaceGrant? grant) =>
        grant is null ? null : KubeconfigMessages.RoleIn(PersonalKubeconfig.NameOf(grant.Role), grant.Namespaces);

    private async Task MakeSafeAsync(
        Actor actor,
        Cluster cluster,
        NamespaceGrant grant,
        bool enforceBaseline,
        CancellationToken cancellationToken
    )
    {
        var rules = new NamespaceRules(rights, cluster);
        var open = await rules.CheckAsync(grant.Role, grant.Namespaces, cancellationToken);
        if (open.Count > 0 && !enforceBaseline)
        {
            throw new InvalidInputException("enforceBaseline", KubeconfigMessages.BaselineNeeded(open));
        }

        foreach (var name in open)
        {
            await rules.EnforceBaselineAsync(name, cancellationToken);
            await audit.AddAsync(
                actor.Did("namespace.enforce-baseline", KubeconfigMessages.AuditedNamespace(name, cluster.Name)),
                cancellationToken
            );
        }
    }

    // A command without a running panel has no background work that would do it.
    private async Task UnbindAsync(NamespaceGrant grant, CancellationToken cancellationToken)
    {
        var all = await kubeconfigs.ListAsync(grant.ClusterId, cancellationToken);
        var pending = all.Where(k => k.UserId == grant.UserId && k is { RevokedAt: not null, UnboundAt: null }).ToList();
        if (pending.Count > 0)
        {
            await bindings.DeleteAsync(grant.ClusterId, pending, cancellationToken);
        }
    }
}
