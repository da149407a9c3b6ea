using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using static ClusterPanel.Core.Plans.PlanStages;

namespace ClusterPanel.Core.Plans;

/// <summary>Creates a cluster.</summary>
public static class CreateClusterPlan
{
    /// <summary>Computes the plan.</summary>
    public static Plan Build(PlanInput input)
    {
        var all = input.Spec.Members;
        var masters = input.Spec.ControlPlane.ToList();
        var workers = input.Spec.Workers.ToList();
        return new Plan(
            PlanMessages.CreateCluster(input.Spec),
            [
                .. Prepare(input, all),
                // The first master does not wait until the last host has the package.
                .. Together(
                        On(input, masters[..1], new CheckSettings(), OneByOne),
                        On(input, masters[..1], new RunKubeadmInit(), OneByOne),
                        On(input, input.Spec.HasOwnNetwork ? [] : masters[..1], new InstallPodNetwork(), OneByOne)
                    )
                    .Select(stage => stage with { WithPrevious = true }),
                .. Together(
                    On(input, masters[1..], new JoinControlPlane(), OneByOne),
                    ReleaseLeases(input, masters[1..]),
                    On(input, masters[1..], new UseOwnApiServer(), Wide),
                    On(input, workers, new InstallLoadBalancer(), Wide),
                    On(input, workers, new JoinWorker(), Wide),
                    Label(input, all),
                    On(input, masters, new ConfigureKubectl(), Wide),
                    On(input, all, new IssueKubeletCertificates(), Wide),
                    On(input, all, new VerifyNode(), Wide)
                ),
                .. KeepEtcdRunning(input, masters),
                .. Together(On(input, masters[..1], new VerifyCluster(), OneByOne)),
                // The cluster is complete without them, and only a complete one can get a corrected add-on or a worker for it.
                .. ApplyAddOnsPlan
                    .Stages(input, masters[0], input.Spec.AddOns ?? [], overwrite: false)
                    .Select(stage => stage with { Optional = true }),
            ],
            input.Spec
        );
    }
}
