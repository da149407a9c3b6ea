using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Keeps the images that the owner's workloads use on the nodes, unless a user has accepted their removal.</summary>
internal static class ImageUsers
{
    /// <summary>The risk that users accept to remove such an image.</summary>
    public const string RiskName = "image-in-use";

    private const int MaxNamed = 20;

    public static string Script => ShellScript.Text("image-users", ("KUBECTL", KubeadmText.Kubectl));

    /// <param name="removed">The full names of the images that the nodes lose.</param>
    /// <exception cref="ConflictException">The user has not accepted the risk, or the workloads cannot be read.</exception>
    public static async Task CheckAsync(
        PlannerServices services,
        Cluster cluster,
        IReadOnlyList<string> removed,
        ClusterChange change,
        CancellationToken cancellationToken
    )
    {
        if (removed.Count == 0 || cluster.Spec.IsSimulator || change.Accepted.Contains(RiskName))
        {
            return;
        }

        ClusterMember[] master = [(await services.Running.ReadStateAsync(cluster, cancellationToken)).RespondingMaster(cluster.Spec)];
        var summary = DependentsMessages.ReadImageUsers;
        var (_, workloads, error) = (await services.Members.RunAsync(master, summary, _ => Script, Parse, cancellationToken))[0];
        var uses = (workloads ?? throw new ConflictException(error!.Reason))
            .SelectMany(w => w.Skip(1).Select(ImageName.Full).Intersect(removed), (w, image) => (Workload: w[0], Image: image))
            .ToList();
        if (uses.Count > 0)
        {
            var names = uses.Select(u => InputText.Shown(u.Workload)).Distinct().ToList();
            var what = DependentsMessages.ImageInUse(uses.Select(u => u.Image).Distinct(), names.Take(MaxNamed), names.Count);
            AcceptedRisks.Require([new(RiskName, what)], change);
        }

        List<string[]> Parse(ClusterMember node, CommandResult result) =>
            result.Succeeded
                ? [.. result.Output.Split('\n').Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))]
                : throw new CommandFailedException(node.HostName, summary, result.ExitCode, result.FailureLines);
    }
}
