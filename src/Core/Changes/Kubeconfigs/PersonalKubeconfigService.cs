using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Issues, lists and revokes the kubeconfigs of single people.</summary>
public sealed class PersonalKubeconfigService(
    IAccess access,
    IKubeconfigStore store,
    IClusterStore clusters,
    IGrantStore grants,
    IClusterApi api,
    IClusterRights rights,
    KubeconfigBindings bindings,
    MemberReader reader,
    RsaKeys keys,
    TimeProvider time
)
{
    /// <summary>A cluster's kubeconfigs that have not expired, newest first.</summary>
    public async Task<IReadOnlyList<PersonalKubeconfig>> ListAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return [.. (await store.ListAsync(clusterId, cancellationToken)).Where(k => k.ExpiresAt > time.GetUtcNow())];
    }

    /// <summary>Issues a kubeconfig to the caller. Its text cannot be read again.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The cluster is not ready, or its API or its CA cannot be used.</exception>
    /// <exception cref="AccessDeniedException">The caller is a Viewer without a grant that covers the request.</exception>
    public async Task<(PersonalKubeconfig Issued, string Text)> IssueAsync(
        Cluster cluster,
        KubeconfigRequest request,
        CancellationToken cancellationToken
    )
    {
        var (actor, role, namespaces) = await AuthorizeAsync(cluster, request, cancellationToken);
        if (request.Days is < 1 or > PersonalKubeconfig.MaxDays)
        {
            throw new InvalidInputException("days", KubeconfigMessages.DaysInvalid(PersonalKubeconfig.MaxDays));
        }

        namespaces = namespaces is null ? null : NamespaceRules.Normalize(role, namespaces);
        cluster.ThrowUnlessReady();
        var servers = KubeconfigServers.Contexts(cluster, cluster.Name, request.Server);
        if (cluster.Spec.IsSimulator)
        {
            throw new ConflictException(KubeconfigMessages.Simulated);
        }

        var administrator = await clusters.OpenKubeconfigAsync(cluster.Id, cancellationToken)
            ?? throw new ConflictException(ChangesMessages.KubeconfigMissing(cluster));
        await access.ConfirmAsync(actor, AdminKubeconfigService.Act, cancellationToken);
        if (await new NamespaceRules(rights, cluster).CheckAsync(role, namespaces ?? [], cancellationToken) is [_, ..] open)
        {
            throw new InvalidInputException("namespaces", KubeconfigMessages.BaselineMissing(open));
        }

        using var authority = await OpenAuthorityAsync(cluster, administrator, cancellationToken);
        var now = time.GetUtcNow();
        var issued = new PersonalKubeconfig
        {
            ClusterId = cluster.Id,
            UserId = actor.Id,
            UserName = actor.Name,
            Role = role,
            Namespaces = namespaces,
            CreatedAt = now,
            ExpiresAt = new[] { now.AddDays(request.Days), authority.End }.Min(),
        };
        if (!issued.IsValid(now))
        {
            throw new ConflictException(KubeconfigMessages.AuthorityExpired);
        }

        var client = authority.Issue(new(issued.Subject, null, CertificateUsage.Client, []), now, issued.ExpiresAt, keys);
        await BindAsync(actor, cluster, issued, cancellationToken);
        var user = actor.Name + "-" + issued.Id.ToString("N")[..6];
        return (issued, KubeconfigText.Of(user, servers, administrator.Authority, client, namespaces?[0]));
    }

    /// <summary>
    /// Revokes a kubeconfig: the caller's own, or as an Administrator anybody's. The revocation is pending while the cluster does not
    /// respond.
    /// </summary>
    /// <exception cref="NotFoundException">The cluster has no such kubeconfig.</exception>
    public async Task<PersonalKubeconfig> RevokeAsync(Cluster cluster, Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Viewer, cancellationToken);
        var kubeconfig = await FindAsync() ?? throw new NotFoundException(KubeconfigMessages.Missing);
        if (kubeconfig.UserId != actor.Id)
        {
            await access.RequireAsync(Role.Administrator, cancellationToken);
        }

        await store.RevokeAsync(id, actor.Did("kubeconfig.revoke", Audited(kubeconfig, cluster)), cancellationToken);
        await bindings.DeleteAsync(cluster.Id, [kubeconfig], cancellationToken);
        return await FindAsync() ?? kubeconfig;

        async Task<PersonalKubeconfig?> FindAsync() =>
            (await store.ListAsync(cluster.Id, cancellationToken)).FirstOrDefault(k => k.Id == id);
    }

    private static Message Audited(PersonalKubeconfig kubeconfig, Cluster cluster) =>
        KubeconfigMessages.Audited(kubeconfig.Subject, cluster.Name);

    // Also fills in what the request has left open, because that depends on the caller.
    private async Task<(Actor Actor, KubernetesRole Role, IReadOnlyList<string>? Namespaces)> AuthorizeAsync(
        Cluster cluster,
        KubeconfigRequest request,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Viewer, cancellationToken);
        var all = actor.Role == Role.Viewer ? await grants.ListAsync(cluster.Id, cancellationToken) : [];
        if (all.FirstOrDefault(g => g.UserId == actor.Id) is not { } grant)
        {
            await access.RequireAsync(Role.Operator, cancellationToken);
            var strongest = request.Namespaces is null ? KubernetesRole.ClusterAdmin : KubernetesRole.Edit;
            return (actor, request.Role ?? strongest, request.Namespaces);
        }

        var role = request.Role ?? grant.Role;
        var namespaces = request.Namespaces ?? grant.Namespaces;
        return grant.Covers(role, namespaces)
            ? (actor, role, namespaces)
            : throw new AccessDeniedException(
                true,
                KubeconfigMessages.BeyondGrant(PersonalKubeconfig.NameOf(grant.Role), grant.Namespaces)
            );
    }

    // A binding without a record does no harm, because nobody has got its key.
    private async Task BindAsync(Actor actor, Cluster cluster, PersonalKubeconfig issued, CancellationToken cancellationToken)
    {
        try
        {
            await rights.BindAsync(cluster, issued, cancellationToken);
        }
        catch (HostException e)
        {
            throw new ConflictException(KubeconfigMessages.NotIssued(e.Reason), e);
        }

        var role = PersonalKubeconfig.NameOf(issued.Role);
        var after = KubeconfigMessages.AuditedRights(
            issued.Namespaces is { } names ? KubeconfigMessages.RoleIn(role, names) : role,
            issued.ExpiresAt
        );
        await store.AddAsync(issued, actor.Did("kubeconfig.issue", Audited(issued, cluster), null, after), cancellationToken);
        try
        {
            // Whoever has blocked the account or narrowed its grant in the meantime has not seen this record.
            var (_, _, namespaces) = await AuthorizeAsync(cluster, new(issued.Role, Namespaces: issued.Namespaces), cancellationToken);
            if (issued.Namespaces is null && namespaces is not null)
            {
                await access.RequireAsync(Role.Operator, cancellationToken);
            }
        }
        catch (AccessDeniedException)
        {
            await store.RevokeAsync(issued.Id, Actor.Panel.Did("kubeconfig.revoke", Audited(issued, cluster)), CancellationToken.None);
            throw;
        }
    }

    // The CA's key stays on the masters, and is only in memory here. Before 1.22, Kubernetes cannot sign with a chosen lifetime itself.
    private async Task<CertificateAuthority> OpenAuthorityAsync(Cluster cluster, AdminKubeconfig known, CancellationToken cancellationToken)
    {
        string through;
        try
        {
            through = (await api.ReadAsync(cluster, cancellationToken)).Through;
        }
        catch (HostException e)
        {
            throw new ConflictException(KubeconfigMessages.NotIssued(e.Reason), e);
        }

        var read = await reader.RunAsync(
            cluster.Spec.ControlPlane.Where(m => m.HostName == through).Take(1),
            KubeconfigMessages.ReadAuthority,
            _ => "tar -C /etc/kubernetes/pki -chf - ca.crt ca.key",
            (master, result) => HostAnswer.Read(master.HostName, "/etc/kubernetes/pki/ca.key", () => Open(result)),
            cancellationToken
        );
        return read[0].Answer ?? throw new ConflictException(KubeconfigMessages.NotIssued(read[0].Error!.Reason));

        CertificateAuthority Open(CommandResult result)
        {
            var pair = FileArchive.Read(result.RawOutput).Pair(MasterCertificates.ClusterAuthority);
            if (!known.Trusts(CertificateBundle.Read(pair.Certificate)[0]))
            {
                throw new MalformedException(KubeconfigMessages.OtherAuthority);
            }

            return CertificateAuthority.Open(pair);
        }
    }
}
