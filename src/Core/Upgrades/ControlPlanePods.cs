using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Reads the static pods of a master, in their manifests and as the cluster's API reports them.</summary>
internal static class ControlPlanePods
{
    private const int MaximumPods = 4;
    private const int MaximumImageLength = 512;

    /// <summary>The command, for plans.</summary>
    /// <param name="key">Its key.</param>
    /// <param name="master">The master.</param>
    public static PlannedCommand Command(string key, ClusterMember master) =>
        PlannedCommand.Read(
            key,
            UpgradesMessages.ReadPods,
            ShellScript.Text("control-plane-pods", ("KUBECTL", KubeadmText.Kubectl), ("NODE", master.NodeName))
        );

    /// <summary>Parses the output of <see cref="Command"/>.</summary>
    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static IReadOnlyList<ControlPlanePod> Parse(string hostName, CommandResult result) =>
        HostAnswer.Read(hostName, UpgradesMessages.Pods, result.Output, Parse);

    /// <summary>Parses lines <c>COMPONENT MANIFEST IMAGE READY</c>.</summary>
    /// <exception cref="FormatException">A line has another form.</exception>
    internal static IReadOnlyList<ControlPlanePod> Parse(string output) =>
        HostAnswer.List(
            UpgradesMessages.PodList,
            output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => Read(l.Split(' '))),
            MaximumPods
        );

    private static ControlPlanePod Read(string[] words) =>
        words is [var component, var manifest, var image, var ready]
            ? new(Text(component), Text(manifest), Text(image), ready == "true")
            : throw new MalformedException(UpgradesMessages.PodLineInvalid);

    private static string Text(string word) => HostAnswer.Text(UpgradesMessages.PodWord, word, MaximumImageLength);
}
