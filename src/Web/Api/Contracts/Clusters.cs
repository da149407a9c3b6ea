namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A cluster.</summary>
/// <param name="Id">ID.</param>
/// <param name="Name">Its name.</param>
/// <param name="Status">Creating, Ready, Resetting or Removed.</param>
/// <param name="Version">Kubernetes version.</param>
/// <param name="Endpoint">Hostname and port of the API server, as nodes use them.</param>
/// <param name="VirtualIp">Virtual IP of the API server on workers.</param>
/// <param name="PodSubnet">Pod CIDR.</param>
/// <param name="ServiceSubnet">Service CIDR.</param>
/// <param name="StandIn">True for the lab's simulator, which is not Kubernetes.</param>
/// <param name="Members">Masters in join order, then workers.</param>
/// <param name="NotCleaned">Hosts that left the cluster and are not cleaned.</param>
/// <param name="CreatedAt">When it was requested.</param>
/// <param name="Health">Whether it works now. The status only says whether its creation or reset is complete.</param>
/// <param name="AdoptedFrom">The tool that has made an adopted cluster. Null if the panel has created it.</param>
/// <param name="FloatingIp">The address at which clients outside the cluster reach the API, or null.</param>
/// <param name="FloatingIpHolders">The Nodes that held that address when they were last seen. It should be one.</param>
/// <param name="GatewayIp">The address at which clients reach the gateway, or null.</param>
/// <param name="GatewayIpHolders">The Nodes that held that address when they were last seen. It should be one.</param>
internal sealed record ClusterAnswer(
    Guid Id,
    string Name,
    ClusterStatus Status,
    string Version,
    string Endpoint,
    string VirtualIp,
    string PodSubnet,
    string ServiceSubnet,
    bool StandIn,
    IReadOnlyList<ClusterMember> Members,
    IReadOnlyList<ClusterMember> NotCleaned,
    DateTimeOffset CreatedAt,
    HealthReport Health,
    string? AdoptedFrom,
    string? FloatingIp,
    IReadOnlyList<string> FloatingIpHolders,
    string? GatewayIp,
    IReadOnlyList<string> GatewayIpHolders
);

/// <summary>A host as a member of a cluster.</summary>
/// <param name="HostId">ID of the host.</param>
/// <param name="HostName">Name of the host in the inventory.</param>
/// <param name="NodeName">Name of its Kubernetes Node.</param>
/// <param name="Address">IP address that the other nodes use.</param>
/// <param name="Role">ControlPlane for a master, or Worker.</param>
/// <param name="LoadBalancer">What serves the virtual IP on a worker; null on a master.</param>
/// <param name="LoadBalancerReason">Why this load balancer was chosen.</param>
internal sealed record ClusterMember(
    Guid HostId,
    string HostName,
    string NodeName,
    string Address,
    NodeRole Role,
    // The defaults are part of the schema.
    LoadBalancerKind? LoadBalancer = null,
    string LoadBalancerReason = ""
);

/// <summary>Status of a cluster.</summary>
internal enum ClusterStatus
{
    Creating,
    Ready,
    Resetting,
    Removed,
}

/// <summary>Role of a node.</summary>
internal enum NodeRole
{
    ControlPlane,
    Worker,
}

/// <summary>How kube-proxy routes Service traffic to pods.</summary>
internal enum KubeProxyMode
{
    Iptables,
    Ipvs,
    Nftables,
}

/// <summary>What serves the virtual IP in a worker's kernel.</summary>
internal enum LoadBalancerKind
{
    Ipvs,
    Nftables,
}
