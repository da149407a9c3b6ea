namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>What a pod requests, by the rules of <c>kubectl describe node</c>.</summary>
/// <remarks>Pod-level requests count, because the node reserves them. kubectl 1.34 still ignores them.</remarks>
internal static class PodRequests
{
    /// <summary>The request of the resource that <paramref name="pick"/> chooses.</summary>
    /// <exception cref="FormatException">A quantity is invalid.</exception>
    public static decimal Of(PlacementPod pod, Func<Quantities?, string?> pick)
    {
        var statuses = (pod.Status?.ContainerStatuses ?? []).Concat(pod.Status?.InitContainerStatuses ?? []).ToLookup(s => s.Name);
        var cannotResize = pod.Status?.Conditions?.Any(c => c is { Type: "PodResizePending", Reason: "Infeasible" }) == true;

        // Init containers run one at a time, beside the sidecars that precede them.
        var (sidecars, starting) = (0m, 0m);
        foreach (var container in pod.Spec?.InitContainers ?? [])
        {
            if (container.RestartPolicy == "Always")
            {
                sidecars += Held(container);
            }
            else
            {
                starting = Math.Max(starting, sidecars + Amount(container.Resources?.Requests));
            }
        }

        var running = sidecars + (pod.Spec?.Containers ?? []).Sum(Held);
        return Amount(pod.Spec?.Overhead)
            + (pick(pod.Spec?.Resources?.Requests) is { } ofPod ? Quantities.Parse(ofPod) : Math.Max(starting, running));

        decimal Amount(Quantities? quantities) => Quantities.Parse(pick(quantities));

        // While a container is resized, it holds the larger of its old and its new amount.
        decimal Held(PlacementPod.Container container)
        {
            var wanted = Amount(container.Resources?.Requests);
            return statuses[container.Name].FirstOrDefault() is { Resources: { } actual } status
                ? Math.Max(cannotResize ? 0 : wanted, Math.Max(Amount(actual.Requests), Amount(status.AllocatedResources)))
                : wanted;
        }
    }
}
