using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Api.Changes;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>
/// Clusters: creating and finding them. <see cref="ClusterStateApi"/> reads their state, <see cref="ChangeApi"/> changes them.
/// </summary>
internal static class ClustersApi
{
    /// <summary>A new cluster. Hosts are given by ID, name, address or range.</summary>
    /// <param name="ClusterId">clusterId from the dry run. Required unless dryRun=true.</param>
    /// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
    /// <param name="Name">Its name.</param>
    /// <param name="Package">ID, file name or version of the package.</param>
    /// <param name="Masters">Hosts that become masters, in join order.</param>
    /// <param name="Workers">Hosts that become workers.</param>
    /// <param name="PodSubnet">Pod CIDR. Default: the one that the pod network's manifest requires, or else 100.64.0.0/10.</param>
    /// <param name="ServiceSubnet">Service CIDR.</param>
    /// <param name="DnsDomain">Cluster DNS domain.</param>
    /// <param name="ApiServerName">Hostname of the API server.</param>
    /// <param name="VirtualIp">Virtual IP of the API server on workers.</param>
    /// <param name="CniManifest">
    /// Path of the CNI manifest in the package, required if it has several; "none" to install your own pod network.
    /// </param>
    /// <param name="AddOns">Names from the package's addOns to apply. The cluster also gets its local-path and metrics-server.</param>
    /// <param name="WithoutAddOns">Those of local-path and metrics-server that the cluster does not get.</param>
    /// <param name="Images">Names from GET /images that every node gets. Default: none.</param>
    /// <param name="LoadBalancer">Ipvs or Nftables. Default: what each worker's kernel supports.</param>
    /// <param name="KubeProxyMode">Mode of kube-proxy: Iptables, Ipvs, or Nftables from Kubernetes 1.33 on. Default: Iptables.</param>
    /// <param name="ExtraSans">Additional names and addresses (SANs) for the API server's certificate.</param>
    /// <param name="FloatingIp">A free address in the masters' subnet, at which clients outside the cluster reach the API.</param>
    /// <param name="GatewayIp">A free address in the nodes' subnet, at which clients reach the add-on traefik.</param>
    /// <param name="CertificateYears">Certificate validity in years, 1 to 100. Default: 99.</param>
    /// <param name="EtcdQuotaGiB">Quota of etcd's database in GiB, 1 to 8. Default: 2, as in etcd.</param>
    /// <param name="PodInterface">
    /// Interface for pod traffic between nodes: a name or a regular expression. Default: the one with the node's address.
    /// </param>
    /// <param name="PodMtu">MTU of pod interfaces. Default: what the hosts' network allows.</param>
    /// <param name="AllowCgroupV1">
    /// True to accept hosts with cgroup v1 from Kubernetes 1.35 on, which does not start there by default.
    /// </param>
    /// <param name="DataDirectory">A directory on another disk of each node, such as /data, for images and data. Default: none.</param>
    /// <param name="KubeadmConfiguration">
    /// Your own kubeadm configuration: YAML documents whose settings are added to the generated ones. It must not contain secrets.
    /// </param>
    /// <param name="Registries">Mirrors, CAs and passwords of container registries, for all nodes.</param>
    /// <param name="ImageProxy">The HTTP proxy through which nodes pull images.</param>
    /// <param name="AuditLog">The audit log of the API servers.</param>
    /// <param name="EncryptsSecrets">True to encrypt Secrets in etcd with a key that the panel makes.</param>
    /// <param name="Hardening">
    /// None, Standard or Strict. Default: Standard. It switches on auditLog and encryptsSecrets unless the request has them.
    /// </param>
    /// <param name="WithoutKubeProxy">True if your pod network replaces kube-proxy.</param>
    /// <param name="WithoutCoreDns">True if you install your own cluster DNS.</param>
    /// <param name="WorkloadsOnMasters">True if masters also run ordinary pods. Default: for one or three masters without workers.</param>
    /// <param name="LoadBalancerIps">Ranges of free addresses for LoadBalancer Services, such as 10.0.0.200-10.0.0.220.</param>
    /// <param name="Metrics">True if a Prometheus in the cluster can scrape the control plane, kube-proxy and the gateway.</param>
    /// <param name="Files">Files that every master gets. They are stored encrypted.</param>
    /// <param name="Patches">Patches for what kubeadm writes, in order. They also give single nodes other settings of kubelet.</param>
    /// <param name="Addresses">
    /// IPv4 address that other nodes use, by host. Default: the one that the panel connects to, if the host has it.
    /// </param>
    /// <param name="Labels">Labels and taints of the nodes, by host, as for kubectl: disk=ssd, gpu=true:NoSchedule.</param>
    /// <param name="AcceptedWarnings">
    /// warningCodes or warnings of preflight to accept. With this list, even an empty one, the panel runs the checks again, and starts
    /// only if none fails and there are no other warnings. Default: it does not run them.
    /// </param>
    internal sealed record CreateCluster(
        Guid? ClusterId,
        string? PlanHash,
        string? Name,
        string? Package,
        IReadOnlyList<string>? Masters,
        IReadOnlyList<string>? Workers,
        string? PodSubnet,
        string? ServiceSubnet,
        string? DnsDomain,
        string? ApiServerName,
        string? VirtualIp,
        string? CniManifest,
        IReadOnlyList<string>? AddOns,
        IReadOnlyList<string>? WithoutAddOns,
        IReadOnlyList<string>? Images,
        LoadBalancerKind? LoadBalancer,
        KubeProxyMode? KubeProxyMode,
        IReadOnlyList<string>? ExtraSans,
        string? FloatingIp,
        string? GatewayIp,
        int? CertificateYears,
        int? EtcdQuotaGiB,
        string? PodInterface,
        int? PodMtu,
        bool? AllowCgroupV1,
        string? DataDirectory,
        string? KubeadmConfiguration,
        IReadOnlyList<RegistrySetting>? Registries,
        ImageProxySetting? ImageProxy,
        AuditLogSetting? AuditLog,
        bool? EncryptsSecrets,
        Contracts.HardeningLevel? Hardening,
        bool? WithoutKubeProxy,
        bool? WithoutCoreDns,
        bool? WorkloadsOnMasters,
        IReadOnlyList<string>? LoadBalancerIps,
        bool? Metrics,
        IReadOnlyList<FileSetting>? Files,
        IReadOnlyList<PatchSetting>? Patches,
        IReadOnlyDictionary<string, string>? Addresses,
        IReadOnlyDictionary<string, IReadOnlyList<string>>? Labels,
        IReadOnlyList<string>? AcceptedWarnings
    ) : IClusterDefinition, ISettingsBody
    {
        public ClusterSettings ApplyTo(ClusterDefaults defaults) =>
            (this with { Hardening = Hardening ?? defaults.Hardening.ToContract() }).ApplyTo(defaults.Settings);

        public ClusterSettings ApplyTo(ClusterSettings settings) =>
            SettingsBody.Apply(this, settings) with
            {
                PodSubnet = PodSubnet ?? settings.PodSubnet,
                ServiceSubnet = ServiceSubnet ?? settings.ServiceSubnet,
                DnsDomain = DnsDomain ?? settings.DnsDomain,
                ApiServerName = ApiServerName ?? settings.ApiServerName,
                VirtualIp = VirtualIp ?? settings.VirtualIp,
                ExtraSans = ExtraSans ?? settings.ExtraSans,
                FloatingIp = FloatingIp ?? settings.FloatingIp,
                GatewayIp = GatewayIp ?? settings.GatewayIp,
                PodInterface = PodInterface ?? settings.PodInterface,
                PodMtu = PodMtu ?? settings.PodMtu,
                LoadBalancer = LoadBalancer?.ToCore() ?? settings.LoadBalancer,
                KubeProxyMode = KubeProxyMode?.ToCore() ?? settings.KubeProxyMode,
                CertificateYears = CertificateYears ?? settings.CertificateYears,
                EtcdQuotaGiB = EtcdQuotaGiB ?? settings.EtcdQuotaGiB,
                DataDirectory = DataDirectory ?? settings.DataDirectory,
                AllowsCgroupV1 = AllowCgroupV1 ?? settings.AllowsCgroupV1,
            };
    }

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List clusters, by name; a reset one after the one that has its name now");
        group.MapPost("", CreateAsync).WithSummary("Create a cluster; with dryRun=true, only return the plan");
        group.MapPost("/preflight", PreflightAsync).WithSummary("Run preflight checks on the hosts of a new cluster");
        group.MapGet("/{id:guid}", FindAsync).WithSummary("Get a cluster");
        group.MapGet("/{id:guid}/settings", SettingsAsync).WithSummary("Get the settings that can be changed, without secrets");
        group.MapDelete("/{id:guid}", DeleteAsync).WithSummary("Remove a cluster from the panel; its hosts stay unchanged");
    }

    /// <summary>Returns the cluster. The exception becomes a 404 response.</summary>
    public static async Task<Cluster> RequireAsync(Guid id, ClusterService clusters, CancellationToken cancellationToken) =>
        await clusters.FindAsync(id, cancellationToken) ?? throw new NotFoundException(ApiMessages.ClusterNotFound);

    private static async Task<Page<ClusterAnswer>> ListAsync(
        int? skip,
        int? take,
        ClusterService clusters,
        Core.Monitoring.ClusterViews views,
        CancellationToken cancellationToken
    ) => Page<ClusterAnswer>.Of(await clusters.ListAsync(cancellationToken), skip, take, c => c.ToContract(views.Of(c.Id)));

    private static async Task<ClusterAnswer> FindAsync(
        Guid id,
        ClusterService clusters,
        Core.Monitoring.ClusterViews views,
        CancellationToken cancellationToken
    ) => (await RequireAsync(id, clusters, cancellationToken)).ToContract(views.Of(id));

    private static async Task<ClusterSettingsAnswer> SettingsAsync(Guid id, ClusterService clusters, CancellationToken cancellationToken) =>
        ClusterSettingsAnswer.Of((await RequireAsync(id, clusters, cancellationToken)).Spec);

    private static async Task<PlanOrDeployment> CreateAsync(
        CreateCluster body,
        bool? dryRun,
        DeploymentService deployments,
        ClusterResolver resolver,
        CancellationToken cancellationToken
    )
    {
        var request = await resolver.ResolveAsync(body.ClusterId, body, cancellationToken);
        if (dryRun == true)
        {
            return TypedResults.Ok(PlanAnswer.Of(await deployments.PreviewAsync(request, cancellationToken), request.ClusterId));
        }

        if (body.ClusterId is null)
        {
            throw new InvalidInputException("clusterId", ApiMessages.ClusterIdMissing);
        }

        var hash = PlanHash(body.PlanHash);
        if (body.AcceptedWarnings is { } accepted)
        {
            request.AcceptedWarnings = await resolver.AcceptAsync(
                request,
                accepted,
                $"POST {ApiRoutes.Root}/clusters/preflight",
                cancellationToken
            );
        }

        return DeploymentsApi.Accepted(await deployments.StartAsync(request, hash, null, cancellationToken));
    }

    private static async Task<PreflightReport> PreflightAsync(
        CreateCluster body,
        ClusterResolver resolver,
        CancellationToken cancellationToken
    ) =>
        PreflightReport.Of(
            await resolver.CheckAsync(await resolver.ResolveAsync(body.ClusterId, body, cancellationToken), cancellationToken)
        );

    /// <summary>Returns the hash, which a request without dryRun must contain.</summary>
    public static string PlanHash(string? hash) => hash ?? throw new InvalidInputException("planHash", ApiMessages.HashMissing);

    private static async Task<NoContent> DeleteAsync(Guid id, ClusterService clusters, CancellationToken cancellationToken)
    {
        await clusters.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }
}
