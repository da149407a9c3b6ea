using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Keeps a node from joining without the owner's images, unless a user has accepted that.</summary>
internal static class MissingArchives
{
    /// <summary>The risk that users accept to go without the images whose archives the panel lacks.</summary>
    public const string RiskName = "missing-images";

    /// <summary>The plan, in which the loading of images may fail only if that is known beforehand, or if it is a restore.</summary>
    /// <exception cref="ConflictException">The user has not accepted the risk.</exception>
    public static Plan Check(Plan plan, DeploymentKind kind, ClusterChange change, IImageStore images)
    {
        var loading = plan.Stages.Where(s => s.Step == new LoadImages().Key && !s.Optional).ToList();

        // A change of the images is the remedy, and its nodes keep the images that they have.
        if (loading.Count == 0 || kind == DeploymentKind.ChangeImages)
        {
            return plan;
        }

        // A restore must work with nothing but its file, key and package. Its plan names the images that it cannot bring.
        if (kind != DeploymentKind.Restore)
        {
            var lost = (plan.Spec.Images ?? []).Where(i => images.PathOf(i) is null).Select(i => i.Name).ToList();
            if (lost.Count == 0)
            {
                return plan;
            }

            var nodes = loading.SelectMany(s => s.Hosts).Select(h => h.Member).ToList();
            AcceptedRisks.Require([new(RiskName, DependentsMessages.ArchivesMissing(lost, PlanMessages.Names(nodes)))], change);
        }

        return plan with
        {
            Stages = [.. plan.Stages.Select(s => loading.Contains(s) ? s with { Optional = true } : s)],
        };
    }
}
