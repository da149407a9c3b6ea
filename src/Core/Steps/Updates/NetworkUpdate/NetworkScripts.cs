using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of the steps that update a pod network: parts of their scripts.</summary>
/// <param name="DaemonSet">kubectl's arguments for the network's DaemonSet.</param>
/// <param name="Pods">Those for its pods.</param>
internal sealed record NetworkScripts(string DaemonSet = "daemonset/none", string Pods = "pods")
{
    /// <summary>The documents of the new objects.</summary>
    public string Added { get; init; } = "";

    /// <summary>Calls of the shell function <c>patch</c> that change the objects.</summary>
    public string Change { get; init; } = ":";

    /// <summary>Commands that end the change, when all pods have it.</summary>
    public string Settle { get; init; } = ":";

    public static NetworkScripts Of(NetworkUpdate update)
    {
        var daemonSet = update.DaemonSet.After;
        var labels = daemonSet.Content.Find("spec.selector.matchLabels")?.Pairs.Select(l => $"{l.Name}={l.Value}") ?? [];
        return new(daemonSet.Arguments, $"-n {daemonSet.Namespace ?? "default"} pods -l {ShellText.Quote(string.Join(',', labels))}");
    }

    public static NetworkScripts Forward(NetworkUpdate update) =>
        Of(update) with
        {
            Added = ConfigurationText.Write(update.Added.Select(o => o.Document(withContent: true))),
            Change = Patches(update.Pairs, update.DaemonSet.After, "OnDelete"),
        };

    /// <summary>Only nodes that an earlier attempt has verified can still have old pods then.</summary>
    public static NetworkScripts Finish(NetworkUpdate update) =>
        Of(update) with
        {
            Change = Patches([(update.DaemonSet.After, update.DaemonSet.After)], update.DaemonSet.After, "RollingUpdate"),
            Settle = Unmark(update.DaemonSet.After),
        };

    public static NetworkScripts Back(NetworkUpdate update) =>
        Of(update) with
        {
            Change = Patches(update.Pairs.Select(p => (p.After, p.Before)), update.DaemonSet.Before, "RollingUpdate"),
            // The new pods need their accounts until they are replaced.
            Settle =
                string.Concat(update.Added.Select(o => $"{KubeadmText.Kubectl} delete --ignore-not-found {o.Arguments}\n"))
                + Unmark(update.DaemonSet.Before),
        };

    // The DaemonSet comes first, so that it has the mark before any other object has changed.
    private static string Patches(IEnumerable<(NetworkObject From, NetworkObject To)> pairs, NetworkObject daemonSet, string strategy) =>
        string.Join(
            '\n',
            from pair in pairs.OrderBy(p => p.To.Title != daemonSet.Title)
            let patch = ThreeWayMerge.Patch(pair.From.Content, pair.To.Content)
            where patch.Fields!.Count > 0 || pair.To.Title == daemonSet.Title
            select Call(pair.To, pair.To.Title == daemonSet.Title ? With(patch, Text("true"), Map(("type", Text(strategy)))) : patch)
        );

    private static string Unmark(NetworkObject daemonSet) =>
        Call(daemonSet, With(Map(), Literal("null"), daemonSet.Content.Find("spec.updateStrategy") ?? Map()));

    // Without rollingUpdate, one pod is replaced at a time.
    private static ConfigurationNode With(ConfigurationNode patch, ConfigurationNode mark, ConfigurationNode strategy)
    {
        patch = ConfigurationText.Quoted(patch);
        patch.Add(Map(("metadata", Map(("annotations", Map((NetworkUpdate.Mark, mark))))), ("spec", Map())));
        var whole = Map(("rollingUpdate", Literal("null")));
        whole.Add(strategy);
        patch.Find("spec")!.Fields!["updateStrategy"] = whole;
        return patch;
    }

    private static string Call(NetworkObject target, ConfigurationNode patch) =>
        $"patch {target.Arguments} <<'PATCH'\n{ConfigurationText.Write([patch])}PATCH";
}
