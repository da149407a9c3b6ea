namespace ClusterPanel.Web.Api.Contracts;

/// <summary>
/// Converts between Core's enumerations and the API's. A value may be renamed in Core. Here it keeps its name, because clients send and
/// receive it.
/// </summary>
internal static class EnumMapping
{
    public static Role ToContract(this Core.Access.Role role) =>
        role switch
        {
            Core.Access.Role.Viewer => Role.Viewer,
            Core.Access.Role.Operator => Role.Operator,
            Core.Access.Role.Administrator => Role.Administrator,
            _ => throw new ArgumentOutOfRangeException(nameof(role)),
        };

    public static Core.Access.Role ToCore(this Role role) =>
        role switch
        {
            Role.Viewer => Core.Access.Role.Viewer,
            Role.Operator => Core.Access.Role.Operator,
            Role.Administrator => Core.Access.Role.Administrator,
            _ => throw new ArgumentOutOfRangeException(nameof(role)),
        };

    public static ClusterStatus ToContract(this Core.Clusters.ClusterStatus status) =>
        status switch
        {
            Core.Clusters.ClusterStatus.Creating => ClusterStatus.Creating,
            Core.Clusters.ClusterStatus.Ready => ClusterStatus.Ready,
            Core.Clusters.ClusterStatus.Resetting => ClusterStatus.Resetting,
            Core.Clusters.ClusterStatus.Removed => ClusterStatus.Removed,
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static NodeRole ToContract(this Core.Kubernetes.NodeRole role) =>
        role switch
        {
            Core.Kubernetes.NodeRole.ControlPlane => NodeRole.ControlPlane,
            Core.Kubernetes.NodeRole.Worker => NodeRole.Worker,
            _ => throw new ArgumentOutOfRangeException(nameof(role)),
        };

    public static LoadBalancerKind ToContract(this Core.Kubernetes.LoadBalancerKind kind) =>
        kind switch
        {
            Core.Kubernetes.LoadBalancerKind.Ipvs => LoadBalancerKind.Ipvs,
            Core.Kubernetes.LoadBalancerKind.Nftables => LoadBalancerKind.Nftables,
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    public static BalancedState ToContract(this Core.Monitoring.BalancedState state) =>
        state switch
        {
            Core.Monitoring.BalancedState.In => BalancedState.In,
            Core.Monitoring.BalancedState.Leaving => BalancedState.Leaving,
            Core.Monitoring.BalancedState.Out => BalancedState.Out,
            _ => throw new ArgumentOutOfRangeException(nameof(state)),
        };

    public static Verdict ToContract(this Core.Preflight.Verdict verdict) =>
        verdict switch
        {
            Core.Preflight.Verdict.Ok => Verdict.Ok,
            Core.Preflight.Verdict.Warning => Verdict.Warning,
            Core.Preflight.Verdict.Failed => Verdict.Failed,
            _ => throw new ArgumentOutOfRangeException(nameof(verdict)),
        };

    public static CredentialKind ToContract(this Core.Hosts.CredentialKind kind) =>
        kind switch
        {
            Core.Hosts.CredentialKind.Password => CredentialKind.Password,
            Core.Hosts.CredentialKind.PrivateKey => CredentialKind.PrivateKey,
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    public static RuntimeKind ToContract(this Core.Packages.RuntimeKind runtime) =>
        runtime switch
        {
            Core.Packages.RuntimeKind.Containerd => RuntimeKind.Containerd,
            Core.Packages.RuntimeKind.Docker => RuntimeKind.Docker,
            _ => throw new ArgumentOutOfRangeException(nameof(runtime)),
        };

    public static PackageFileState ToContract(this Core.Packages.PackageFileState state) =>
        state switch
        {
            Core.Packages.PackageFileState.Unchanged => PackageFileState.Unchanged,
            Core.Packages.PackageFileState.Changed => PackageFileState.Changed,
            Core.Packages.PackageFileState.Missing => PackageFileState.Missing,
            _ => throw new ArgumentOutOfRangeException(nameof(state)),
        };

    public static BuildStatus ToContract(this Core.Builds.BuildStatus status) =>
        status switch
        {
            Core.Builds.BuildStatus.Queued => BuildStatus.Queued,
            Core.Builds.BuildStatus.Fetching => BuildStatus.Fetching,
            Core.Builds.BuildStatus.Packing => BuildStatus.Packing,
            Core.Builds.BuildStatus.Succeeded => BuildStatus.Succeeded,
            Core.Builds.BuildStatus.Failed => BuildStatus.Failed,
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static CommandKind ToContract(this Core.Engine.CommandKind kind) =>
        kind switch
        {
            Core.Engine.CommandKind.Read => CommandKind.Look,
            Core.Engine.CommandKind.Change => CommandKind.Change,
            Core.Engine.CommandKind.Background => CommandKind.Detached,
            Core.Engine.CommandKind.Upload => CommandKind.Upload,
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    public static DeploymentStatus ToContract(this Core.Engine.DeploymentStatus status) =>
        status switch
        {
            Core.Engine.DeploymentStatus.Queued => DeploymentStatus.Queued,
            Core.Engine.DeploymentStatus.Running => DeploymentStatus.Running,
            Core.Engine.DeploymentStatus.Succeeded => DeploymentStatus.Succeeded,
            Core.Engine.DeploymentStatus.Failed => DeploymentStatus.Failed,
            Core.Engine.DeploymentStatus.Canceled => DeploymentStatus.Canceled,
            Core.Engine.DeploymentStatus.Interrupted => DeploymentStatus.Interrupted,
            Core.Engine.DeploymentStatus.Waiting => DeploymentStatus.Waiting,
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static StepStatus ToContract(this Core.Engine.StepStatus status) =>
        status switch
        {
            Core.Engine.StepStatus.Pending => StepStatus.Pending,
            Core.Engine.StepStatus.Running => StepStatus.Running,
            Core.Engine.StepStatus.Succeeded => StepStatus.Succeeded,
            Core.Engine.StepStatus.Skipped => StepStatus.Skipped,
            Core.Engine.StepStatus.Failed => StepStatus.Failed,
            Core.Engine.StepStatus.Canceled => StepStatus.Canceled,
            _ => throw new ArgumentOutOfRangeException(nameof(status)),
        };

    public static FailureKind ToContract(this Core.Hosts.FailureKind kind) =>
        kind switch
        {
            Core.Hosts.FailureKind.Permanent => FailureKind.Permanent,
            Core.Hosts.FailureKind.Network => FailureKind.Network,
            Core.Hosts.FailureKind.Authentication => FailureKind.Authentication,
            Core.Hosts.FailureKind.Configuration => FailureKind.Configuration,
            Core.Hosts.FailureKind.Busy => FailureKind.Busy,
            Core.Hosts.FailureKind.Foreign => FailureKind.Foreign,
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    public static LineSource ToContract(this Core.Hosts.LineSource source) =>
        source switch
        {
            Core.Hosts.LineSource.Panel => LineSource.Panel,
            Core.Hosts.LineSource.Output => LineSource.Output,
            Core.Hosts.LineSource.Error => LineSource.Error,
            _ => throw new ArgumentOutOfRangeException(nameof(source)),
        };

    public static Core.Kubernetes.LoadBalancerKind ToCore(this LoadBalancerKind kind) =>
        kind switch
        {
            LoadBalancerKind.Ipvs => Core.Kubernetes.LoadBalancerKind.Ipvs,
            LoadBalancerKind.Nftables => Core.Kubernetes.LoadBalancerKind.Nftables,
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    public static Core.Kubernetes.KubeProxyMode ToCore(this KubeProxyMode mode) =>
        mode switch
        {
            KubeProxyMode.Iptables => Core.Kubernetes.KubeProxyMode.Iptables,
            KubeProxyMode.Ipvs => Core.Kubernetes.KubeProxyMode.Ipvs,
            KubeProxyMode.Nftables => Core.Kubernetes.KubeProxyMode.Nftables,
            _ => throw new ArgumentOutOfRangeException(nameof(mode)),
        };

    public static Core.Hosts.CredentialKind ToCore(this CredentialKind kind) =>
        kind switch
        {
            CredentialKind.Password => Core.Hosts.CredentialKind.Password,
            CredentialKind.PrivateKey => Core.Hosts.CredentialKind.PrivateKey,
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };
}
