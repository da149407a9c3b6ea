using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeNodeLabelsPlanner() : ChangePlanner<ChangeNodeLabels>(DeploymentKind.ChangeNodeLabels, "nodes.label")
{
    protected override void Validate(Cluster cluster, ChangeNodeLabels change)
    {
        cluster.ThrowUnlessReady();
        var errors = new List<FieldError>();
        if (change.HostIds.Count == 0 || change.HostIds.Any(h => cluster.Spec.Members.All(m => m.HostId != h)))
        {
            errors.Add(new("hosts", ChangesMessages.NodesNotOfReadyCluster(cluster)));
        }

        if (NodeLabels.Words(change.Labels).Count == 0)
        {
            errors.Add(new("labels", ChangesMessages.NoLabelChanged));
        }
        else if (NodeLabels.WhyInvalid(change.Labels) is { } why)
        {
            errors.Add(new("labels", why));
        }

        InvalidInputException.ThrowIfAny(errors);
    }

    protected override Task<Plan> PlanAsync(Cluster cluster, ChangeNodeLabels change, CancellationToken cancellationToken)
    {
        var spec = cluster.Spec with
        {
            Members =
            [
                .. cluster.Spec.Members.Select(m =>
                    change.HostIds.Contains(m.HostId) ? m with { Labels = NodeLabels.Change(m.Labels, change.Labels) } : m
                ),
            ],
        };
        List<ClusterMember> changed = [.. spec.Members.Where(m => change.HostIds.Contains(m.HostId))];

        // Several changes can add up to too many. Then the node could not be replaced, because the new one gets them all at once.
        if (changed.Select(m => NodeLabels.WhyInvalid(m.Labels)).FirstOrDefault(w => w is not null) is { } tooMany)
        {
            throw new InvalidInputException("labels", tooMany);
        }

        return Task.FromResult(
            ChangeNodeLabelsPlan.Build(new PlanInput(cluster.Id, spec, null), changed, string.Join(' ', NodeLabels.Read(change.Labels)))
        );
    }
}
