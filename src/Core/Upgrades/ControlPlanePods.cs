using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Reads the static pods of a master, in their manifests and as the cluster's API reports them.</summary>
internal static class ControlPlanePods
{
    private const int MaxPods = 4;
    private const int MaxImageLength = 512;

    public static readonly ReadCommand List = new("pods");

    /// <summary>The command, for plans.</summary>
    public static PlannedCommand Plan(ClusterMember master) =>
        List.Plan(UpgradesMessages.ReadPods, KubeadmText.NodeScript("control-plane-pods", master));

    /// <summary>Parses the output of <see cref="Plan"/>.</summary>
    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static IReadOnlyList<ControlPlanePod> Parse(string hostName, CommandResult result) =>
        HostAnswer.Read(hostName, UpgradesMessages.Pods, result.Output, Parse);

    /// <summary>Parses lines <c>COMPONENT MANIFEST IMAGE READY</c>.</summary>
    /// <exception cref="FormatException">A line has another form.</exception>
    internal static IReadOnlyList<ControlPlanePod> Parse(string output) =>
        HostAnswer.List(
            UpgradesMessages.PodList,
            output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => Read(l.Split(' '))),
            MaxPods
        );

    private static ControlPlanePod Read(string[] words) =>
        words is [var component, var manifest, var image, var ready]
            ? new(Text(component), Text(manifest), Text(image), ready == "true")
            : throw new MalformedException(UpgradesMessages.PodLineInvalid);

    private static string Text(string word) => HostAnswer.Text(UpgradesMessages.PodWord, word, MaxImageLength);
}
