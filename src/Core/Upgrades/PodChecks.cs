using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The upgrade checks that concern what users run in the cluster.</summary>
internal static class PodChecks
{
    private const int MaxItems = 10_000;
    private const int ShownItems = 100;

    // A namespace, a slash and a name.
    private const int MaxWordLength = 63 + 1 + 253;

    // Created once, and not for each word of a long answer.
    private static readonly Message Word = UpgradesMessages.ObjectWord;

    // The plugins of kubeadm's Corefile.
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
    public static Finding CheckPods(ClusterSpec spec, string output) =>
        DrainCheck.Of(output) is var found
        && (spec.Members.Count > 1 || found.Risks.Any(r => r.Name.StartsWith(DrainCheck.NewPod, StringComparison.Ordinal)))
            ? found
            : UpgradeChecks.Pods.Skipped(UpgradesMessages.NotDrained);

    /// <summary>Names the plugins that somebody has added to the Corefile. Parses lines <c>plugin NAME</c>.</summary>
    /// <exception cref="FormatException">A name is impossible.</exception>
    public static Finding CheckCorefile(string output) =>
        Lines(output).Where(w => w is ["plugin", _]).Select(w => w[1]).Except(UsualPlugins).Take(ShownItems).ToList() is [_, ..] own
            ? UpgradeChecks.Corefile.Found(string.Join(", ", own)).Warns(UpgradesMessages.CheckPlugins)
            : UpgradeChecks.Corefile.Found(UpgradesMessages.None);

    /// <summary>No client uses an object with an API version that the upgrade removes. Parses lines <c>API KIND NAME</c>.</summary>
    /// <exception cref="FormatException">A name is impossible.</exception>
    public static Finding CheckObjects(KubernetesVersion version, string output)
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

    /// <summary>The pod network keeps working, also on new nodes. Missing images are only a warning: hosts may have a registry.</summary>
    public static Finding CheckNetwork(PlanInput input, RunningPodNetwork network)
    {
        var (version, missing, support) = (input.Spec.Version, network.MissingIn(input), NetworkSupport.Of(network.Images));
        var failure = support?.WhyItFailsOn(version);

        // Whoever has made the package has chosen its network for this version, unless the panel knows better.
        var isChosen = network.NotIn(input.Package.Manifest).Count == 0 && support?.IsUntestedOn(version) != true;
        var isKnown = failure is not null || support?.IsTestedOn(version) == true || isChosen;
        Message?[] texts =
        [
            failure,
            isKnown ? null : PodNetworkMessages.SupportUnknown(version.Minor),
            missing.Count > 0 ? PodNetworkMessages.ImagesMissing : null,
            network.KeepsFirstToken && Calico.TokensExpireIn(version) ? PodNetworkMessages.TokenExpires : null,
        ];
        var found = UpgradeChecks.PodNetwork.Found(
            support is null ? UpgradesMessages.NetworkImages(missing.Count) : $"{support.Name} {support.Version}"
        );
        return texts.OfType<Message>().ToList() is [_, ..] advice
            ? found.FailsOrWarns(failure is not null, Message.Join(" ", advice)).Affects(missing) with
            {
                Risks = failure is null ? [] : [new($"pod-network:{support!.Name.ToLowerInvariant()}", failure)],
            }
            : found;
    }

    private static IReadOnlyList<string[]> Lines(string output) =>
        HostAnswer.List(
            UpgradesMessages.ObjectList,
            output
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split(' ').Select(w => HostAnswer.Text(Word, w, MaxWordLength)).ToArray()),
            MaxItems
        );
}
