using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>The kubeconfig of <c>kubernetes-admin</c>, which the panel itself uses.</summary>
public sealed class AdminKubeconfigService(
    IAccess access,
    IClusterStore store,
    IDeploymentStore deployments,
    IAuditStore audit,
    PersonalKubeconfigService personal
)
{
    private const string Download = "kubeconfig.download";
    private const int MaxDownloads = 1000;
    private const int RecentDeployments = 100;

    /// <summary>The action for which the password must be entered again.</summary>
    public static Message Act => ChangesMessages.DownloadingKubeconfig;

    /// <summary>
    /// The kubeconfig for one of the <see cref="KubeconfigServers"/>, or with null for the first. If nobody could revoke it, the caller
    /// gets a personal one with the same rights instead.
    /// </summary>
    /// <exception cref="InvalidInputException">The address is not one of them.</exception>
    /// <exception cref="ConflictException">The cluster has no kubeconfig yet, or one that cannot be used.</exception>
    public async Task<string> DownloadAsync(Cluster cluster, string? server, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var servers = KubeconfigServers.Contexts(cluster, KubeconfigText.Cluster, server);
        var kubeconfig = await store.OpenKubeconfigAsync(cluster.Id, cancellationToken)
            ?? throw new ConflictException(ChangesMessages.KubeconfigMissing(cluster));
        if (kubeconfig.Group == AdminGroup.Irrevocable && !cluster.Spec.IsSimulator)
        {
            return (await personal.IssueAsync(cluster, new(Days: PersonalKubeconfig.MaxDays, Server: server), cancellationToken)).Text;
        }

        await access.ConfirmAsync(actor, Act, cancellationToken);
        var entry = actor.Did(Download, ChangesMessages.AuditedCluster(cluster), null, server ?? KubeconfigServers.Of(cluster)[0]);
        await audit.AddAsync(entry, cancellationToken);
        return KubeconfigText.Of(AdminGroup.User, servers, kubeconfig.Authority, kubeconfig.Client);
    }

    /// <summary>Whether the kubeconfig can be revoked, and who has downloaded it, as far as the audit log reaches back.</summary>
    /// <exception cref="ConflictException">The cluster has no kubeconfig yet, or one that cannot be used.</exception>
    public async Task<AdminKubeconfigState> DescribeAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        var kubeconfig = await store.OpenKubeconfigAsync(cluster.Id, cancellationToken)
            ?? throw new ConflictException(ChangesMessages.KubeconfigMissing(cluster));

        // The panel has the new file before the old one has lost its rights.
        var recent = await deployments.ListAsync(cluster.Id, RecentDeployments, cancellationToken);
        var last = recent.FirstOrDefault(d =>
            d.Kind == DeploymentKind.RevokeAdminKubeconfig && AdminGroup.Since(d.CreatedAt) == kubeconfig.Group
        );
        var revokedAt = last is null or { Status: DeploymentStatus.Succeeded } ? AdminGroup.TimeOf(kubeconfig.Group) : null;
        var query = new AuditQuery(MaxDownloads, Since: revokedAt ?? cluster.CreatedAt)
        {
            Action = Download,
            Target = ChangesMessages.AuditedCluster(cluster).English,
        };
        var entries = await audit.ReadAsync(query, cancellationToken);
        var downloads = entries.DistinctBy(e => e.User).Select(e => new AdminKubeconfigDownload(e.User, e.At));
        return new(kubeconfig.Group == AdminGroup.Irrevocable ? KubeconfigMessages.Irrevocable : null, revokedAt, [.. downloads]);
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
