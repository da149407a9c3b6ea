using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeApiServerNamesPlanner(RunningCluster running)
    : ChangePlanner<ChangeApiServerNames>(DeploymentKind.ChangeApiServerNames, "api-server-names.change")
{
    protected override void Validate(Cluster cluster, ChangeApiServerNames change)
    {
        InvalidInputException.ThrowIfAny([.. ClusterRequestRules.CheckSans(change.ExtraSans)]);
        var spec = cluster.Spec;
        OpenedForm.ThrowIfChanged(change.Opened ?? spec.ExtraSans, spec.ExtraSans);
        InvalidInputException.ThrowIfAny([.. MemberRules.CheckServerNames(change.ExtraSans.Except(spec.ExtraSans), spec.Workers)]);
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, ChangeApiServerNames change, CancellationToken cancellationToken)
    {
        var spec = await running.ReadSpecAsync(cluster, cancellationToken);
        return RenewCertificatesPlan.BuildForNames(
            new PlanInput(cluster.Id, spec with { ExtraSans = [.. change.ExtraSans.Distinct(StringComparer.Ordinal)] }, null),
            spec.ExtraSans
        );
    }
}
