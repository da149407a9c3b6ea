using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Changes;

/// <summary>Says how a part compares with a package and with the newest versions. It never claims more than these show.</summary>
internal static class PartVerdict
{
    /// <param name="part">The part, beside the package.</param>
    /// <param name="kubernetes">The package's version of Kubernetes, or else the cluster's.</param>
    /// <param name="newest">As <see cref="SeenVersion.NewestFor"/> returns it.</param>
    /// <param name="today">Decides whether that version still gets patches.</param>
    public static ClusterPart Judge(ClusterPart part, KubernetesVersion kubernetes, Dictionary<string, SeenVersion> newest, DateOnly today)
    {
        var seen = newest.GetValueOrDefault(part.Name.ToLowerInvariant());
        part = part with { Newest = seen?.Version.ToString(), NewestSeenAt = seen?.At };
        return part with { Verdict = Describe(part, kubernetes, today) };
    }

    private static Message Describe(ClusterPart part, KubernetesVersion kubernetes, DateOnly today) =>
        part switch
        {
            { Kind: ClusterPartKind.Docker } => PartMessages.ChangeToContainerd,
            { NeedsNewerPackage: true } when kubernetes.Minor < BuildOrder.OldestMinor => PartMessages.OldWithoutBuild(
                BuildOrder.OldestMinor
            ),
            { NeedsNewerPackage: true } => PartMessages.NeedsNewerPackage(part.Newest!),
            { State: PartState.Outdated } => PartMessages.PackageIsNewer,
            { Name: "Kubernetes" } when kubernetes.Release.SupportEnds is { } end && end < today => KubernetesMessages.WithoutPatches(
                kubernetes.Minor,
                end
            ),
            { State: PartState.Current, Newest: null } => PartMessages.SameAsPackage,
            { State: PartState.Current } => PartMessages.NoNewerKnown,
            { State: PartState.Newer } => PartMessages.PackageIsOlder,
            { State: PartState.Owners } => PartMessages.OnlyReported,
            { State: PartState.Absent } => PartMessages.NotRunning,
            { Kind: ClusterPartKind.Runtime } => PartMessages.ComparedOnNodes,
            _ => PartMessages.NotComparable,
        };
}
