using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Asks a cluster's stored plans what its record does not know: what stopped deployments wanted, and what it once had.</summary>
internal sealed class StoredRequests(IDeploymentStore store, Guid clusterId)
{
    // With a backup every hour, that is more than a year.
    private const int MaxDeployments = 10_000;

    private readonly Dictionary<Guid, ClusterSpec> _specs = [];
    private IReadOnlyList<Deployment>? _deployments;

    /// <summary>True if the record once had what <paramref name="has"/> finds, and no stopped deployment has brought it back.</summary>
    /// <param name="kind">The kind of deployment that adds and removes such things.</param>
    /// <param name="has">Returns whether a spec has it.</param>
    public async Task<bool> HasRemovedAsync(DeploymentKind kind, Func<ClusterSpec, bool> has, CancellationToken cancellationToken)
    {
        if (await FindStoppedAsync(kind, cancellationToken) is { } wanted && has(wanted))
        {
            return false;
        }

        var deployments = await ListAsync(cancellationToken);
        foreach (var deployment in deployments.Where(HasSetRecord))
        {
            if (has(await SpecAsync(deployment, cancellationToken)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>What the last deployment of a kind was to reach, if it has stopped. Otherwise null.</summary>
    public async Task<ClusterSpec?> FindStoppedAsync(DeploymentKind kind, CancellationToken cancellationToken)
    {
        var last = (await ListAsync(cancellationToken)).FirstOrDefault(d => d.Kind == kind && d.StartedAt is not null);
        return last is { CanRetry: true } ? await SpecAsync(last, cancellationToken) : null;
    }

    /// <summary>What a stopped change of the runtime was to reach, unless a change of settings has come after it. Otherwise null.</summary>
    public async Task<ClusterSpec?> FindStoppedRuntimeChangeAsync(CancellationToken cancellationToken)
    {
        var started = (await ListAsync(cancellationToken)).Where(d => d.StartedAt is not null);
        var last = started.FirstOrDefault(d => d.Kind is DeploymentKind.ChangeRuntime or DeploymentKind.ChangeSettings);
        return last is { Kind: DeploymentKind.ChangeRuntime, CanRetry: true } ? await SpecAsync(last, cancellationToken) : null;
    }

    /// <summary>The images that the last change of images was to remove, if it has stopped.</summary>
    public async Task<IEnumerable<OwnImage>> FindStoppedRemovalAsync(CancellationToken cancellationToken)
    {
        if (await FindStoppedAsync(DeploymentKind.ChangeImages, cancellationToken) is not { } wanted)
        {
            return [];
        }

        var deployments = await ListAsync(cancellationToken);
        var earlier = deployments.SkipWhile(d => d.Kind != DeploymentKind.ChangeImages || d.StartedAt is null);
        if (earlier.FirstOrDefault(HasSetRecord) is not { } previous)
        {
            return [];
        }

        var before = await SpecAsync(previous, cancellationToken);
        return (before.Images ?? []).ExceptBy((wanted.Images ?? []).Select(i => i.Name), i => i.Name);
    }

    /// <summary>
    /// The labels and taints that a rebuild has taken from a host's Node and not given back, unless the host has joined since.
    /// Once the Node is deleted, only the stored plan has those that somebody has set with kubectl.
    /// </summary>
    public async Task<IReadOnlyList<string>> FindLostLabelsAsync(Guid hostId, CancellationToken cancellationToken)
    {
        var sinceAbandoned = (await ListAsync(cancellationToken)).Reverse().SkipWhile(d => !IsAbandoned(d));
        foreach (var deployment in sinceAbandoned.Reverse().Where(d => d.Kind.ChangesSpec()))
        {
            var plan = await store.ReadPlanAsync(deployment.Id, cancellationToken);
            if (plan.Joining().FirstOrDefault(m => m.HostId == hostId) is not { } node)
            {
                continue;
            }

            if (deployment.Status == DeploymentStatus.Succeeded)
            {
                break;
            }

            var attempts = await store.ListAttemptsAsync(deployment.Id, cancellationToken);
            if (IsAbandoned(deployment) && attempts.Any(a => a.Stage == new DeleteNode().Key))
            {
                var labeling = plan.Stages.FirstOrDefault(s => s.Step == new SetNodeLabels().Key)?.Key;
                return attempts.Any(a => a.Stage == labeling && a.Status == StepStatus.Succeeded) ? [] : NodeLabels.Words(node.Labels);
            }
        }

        return [];
    }

    /// <summary>
    /// The end of the cluster's CA before its last extension, if that has stopped. Otherwise null. The files can then have the new CAs,
    /// while etcd and the pods still run with the old ones.
    /// </summary>
    public async Task<DateTimeOffset?> FindEndBeforeStoppedExtensionAsync(CancellationToken cancellationToken)
    {
        var deployments = await ListAsync(cancellationToken);
        foreach (var renewal in deployments.Where(d => d.Kind == DeploymentKind.RenewCertificates))
        {
            var plan = await store.ReadPlanAsync(renewal.Id, cancellationToken);
            var confirmation = plan.Stages.FirstOrDefault(s => s.Step == new ConfirmExtension().Key);
            if (confirmation?.Arguments is not { } arguments)
            {
                continue;
            }

            var before = arguments.Deserialize<ConfirmExtension.Before>(JsonSerializerOptions.Web)!;
            return renewal.Status == DeploymentStatus.Succeeded ? null : new DateTimeOffset(before.End, TimeSpan.Zero);
        }

        return null;
    }

    private static bool IsAbandoned(Deployment deployment) =>
        deployment is { Kind: DeploymentKind.RebuildNode, Status: not DeploymentStatus.Succeeded };

    private static bool HasSetRecord(Deployment deployment) =>
        deployment.Status == DeploymentStatus.Succeeded && deployment.Kind.SupersedesStopped();

    private async Task<IReadOnlyList<Deployment>> ListAsync(CancellationToken cancellationToken) =>
        _deployments ??= await store.ListAsync(clusterId, MaxDeployments, cancellationToken);

    private async Task<ClusterSpec> SpecAsync(Deployment deployment, CancellationToken cancellationToken)
    {
        if (!_specs.TryGetValue(deployment.Id, out var spec))
        {
            spec = (await store.ReadPlanAsync(deployment.Id, cancellationToken)).Spec;
            _specs[deployment.Id] = spec;
        }

        return spec;
    }
}
