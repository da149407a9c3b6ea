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

    /// <summary>
    /// A drain can move all pods. Parses lines <c>alone POD</c>, <c>local POD</c> and <c>budget NAME ALLOWED DESIRED EXPECTED</c>.
    /// </summary>
    /// <exception cref="FormatException">A value is impossible.</exception>
    public static Finding OfPods(ClusterSpec spec, string output)
    {
        // The only node is not drained.
        if (spec.Members.Count == 1)
        {
            return UpgradeChecks.Pods.Skipped(UpgradesMessages.NotDrained);
        }

        var lines = Lines(output);
        List<string> alone = [.. Named(lines, "alone")],
            local = [.. Named(lines, "local")];
        // One without pods prevents nothing.
        var budgets = lines.Where(w => w is ["budget", _, "0", _, not "0"]).ToList();
        // Such a budget never allows an eviction. Others do when their pods are healthy again.
        List<string> strict = [.. budgets.Where(IsStrict).Select(w => w[1])],
            busy = [.. budgets.Where(w => !IsStrict(w)).Select(w => w[1])];
        var count = alone.Count + local.Count + budgets.Count;
        return count == 0
            ? UpgradeChecks.Pods.Found(UpgradesMessages.None)
            : UpgradeChecks
                .Pods.Found(UpgradesMessages.ImmovablePods(count))
                .FailsOrWarns(
                    alone.Count + strict.Count > 0,
                    UpgradesMessages.MovePods(alone.Count > 0, strict.Count > 0, busy.Count > 0, local.Count > 0)
                )
                .Affects(
                    alone
                        .Select(UpgradesMessages.PodAlone)
                        .Concat(strict.Select(UpgradesMessages.BudgetStrict))
                        .Concat(busy.Select(UpgradesMessages.BudgetBusy))
                        .Concat(local.Select(UpgradesMessages.PodLocal))
                        .Take(ShownItems)
                );
    }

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

    private static IEnumerable<string> Named(IReadOnlyList<string[]> lines, string kind) =>
        lines.Where(w => w.Length == 2 && w[0] == kind).Select(w => w[1]);

    private static bool IsStrict(string[] budget) =>
        HostAnswer.NumberOrZero(Word, budget[4], int.MaxValue) is > 0 and var expected
        && HostAnswer.NumberOrZero(Word, budget[3], int.MaxValue) >= expected;
}
