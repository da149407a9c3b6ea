using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The upgrade checks that concern what users run in the cluster.</summary>
internal static class PodChecks
{
    private const int MaximumItems = 10_000;
    private const int ShownItems = 100;

    // A namespace, a slash and a name.
    private const int MaximumWordLength = 63 + 1 + 253;

    // Created once, and not for each word of a long answer.
    private static readonly Message Word = UpgradesMessages.ObjectWord;

    // Those of kubeadm's Corefile.
    private static readonly string[] UsualPlugins =
    [
        "errors",
        "health",
        "ready",
        "kubernetes",
        "prometheus",
        "forward",
        "cache",
        "loop",
        "reload",
        "loadbalance",
    ];

    /// <summary>Drains can move all pods, and the API server admits new ones.</summary>
    /// <exception cref="FormatException">A value is impossible.</exception>
    public static Finding OfPods(ClusterSpec spec, string output) =>
        DrainCheck.Of(output) is var found
        && (spec.Members.Count > 1 || found.Risks.Any(r => r.Name.StartsWith(DrainCheck.NewPod, StringComparison.Ordinal)))
            ? found
            : UpgradeChecks.Pods.Skipped(UpgradesMessages.NotDrained);

    /// <summary>Names the plugins that somebody has added to the Corefile. Parses lines <c>plugin NAME</c>.</summary>
    /// <exception cref="FormatException">A name is impossible.</exception>
    public static Finding OfCorefile(string output) =>
        Lines(output).Where(w => w is ["plugin", _]).Select(w => w[1]).Except(UsualPlugins).Take(ShownItems).ToList() is [_, ..] own
            ? UpgradeChecks.Corefile.Found(string.Join(", ", own)).Warns(UpgradesMessages.CheckPlugins)
            : UpgradeChecks.Corefile.Found(UpgradesMessages.None);

    /// <summary>No client uses an object with an API version that the upgrade removes. Parses lines <c>API KIND NAME</c>.</summary>
    /// <exception cref="FormatException">A name is impossible.</exception>
    public static Finding OfObjects(KubernetesVersion version, string output)
    {
        var objects = Lines(output).Where(w => w.Length == 3).ToList();
        var policies = objects.Count(w => w[1] == ConfigurationChecks.PodSecurityPolicy);
        return objects.Count == 0
            ? UpgradeChecks.Objects.Found(UpgradesMessages.None)
            : UpgradeChecks
                .Objects.Found(UpgradesMessages.Removed(objects.Count))
                .Warns(UpgradesMessages.ApplyObjects(version, objects.Count > policies, policies > 0))
                .Affects(objects.Take(ShownItems).Select(w => $"{w[1]} {w[2].TrimStart('/')} ({w[0]})"));
    }

    /// <summary>The pod network keeps working, also on new nodes. Only a warning, because hosts may have a registry.</summary>
    public static Finding OfNetwork(PlanInput input, RunningPodNetwork network)
    {
        var missing = network.MissingIn(input);
        var images = missing.Count > 0 ? PodNetworkMessages.ImagesMissing : null;
        var token = network.KeepsFirstToken && Calico.TokensExpireIn(input.Spec.Version) ? PodNetworkMessages.TokenExpires : null;
        var found = UpgradeChecks.PodNetwork.Found(UpgradesMessages.NetworkImages(missing.Count));
        return (images ?? token) is null
            ? found
            : found.Warns(Message.Join(" ", new[] { images, token }.OfType<Message>())).Affects(missing);
    }

    private static IReadOnlyList<string[]> Lines(string output) =>
        HostAnswer.List(
            UpgradesMessages.ObjectList,
            output
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split(' ').Select(w => HostAnswer.Text(Word, w, MaximumWordLength)).ToArray()),
            MaximumItems
        );
}
