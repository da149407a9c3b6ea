using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>The kubeconfig of <c>kubernetes-admin</c>, which the panel itself uses.</summary>
public sealed class AdminKubeconfigService(IAccess access, IClusterStore store, IAuditStore audit, KubeconfigPolicy policy)
{
    /// <summary>The action for which the password must be entered again.</summary>
    public static Message Act => ChangesMessages.DownloadingKubeconfig;

    /// <summary>The kubeconfig for one of the <see cref="KubeconfigServers"/>, or with null for the first.</summary>
    /// <exception cref="InvalidInputException">The address is not one of them.</exception>
    /// <exception cref="ConflictException">The cluster has no kubeconfig yet, or one that cannot be used.</exception>
    public async Task<string> DownloadAsync(Cluster cluster, string? server, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (policy.AdminRole > Role.Operator)
        {
            await access.RequireAsync(policy.AdminRole, cancellationToken);
        }

        var servers = KubeconfigServers.Contexts(cluster, KubeconfigText.Cluster, server);
        var kubeconfig = await store.OpenKubeconfigAsync(cluster.Id, cancellationToken)
            ?? throw new ConflictException(ChangesMessages.KubeconfigMissing(cluster));
        await access.ConfirmAsync(actor, Act, cancellationToken);
        var entry = actor.Did(
            "kubeconfig.download",
            ChangesMessages.AuditedCluster(cluster),
            null,
            server ?? KubeconfigServers.Of(cluster)[0]
        );
        await audit.AddAsync(entry, cancellationToken);
        return KubeconfigText.Of("kubernetes-admin", servers, kubeconfig.Authority, kubeconfig.Client);
    }

    /// <summary>
    /// Discards the stored admin kubeconfig after the cluster's CA was replaced on purpose. Its CA is the one that masters must have. The
    /// next renewal of <c>admin.conf</c> stores the new one. Until then the panel cannot use the cluster's API.
    /// </summary>
    /// <exception cref="ConflictException">The cluster no longer exists or is not ready.</exception>
    public async Task ForgetAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var cluster = await store.RequireAsync(id, cancellationToken);
        cluster.ThrowUnlessReady();
        await audit.AddAsync(actor.Did("kubeconfig.forget", ChangesMessages.AuditedCluster(cluster)), cancellationToken);
        await store.DropKubeconfigAsync(id, cancellationToken);
    }
}
