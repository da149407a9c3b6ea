using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// How much of a master's join a stage does. kubeadm spends most of a join waiting for programs that kubelet starts without it. A creation
/// therefore runs <see cref="UntilVote"/> on all masters, and then <see cref="Rest"/>. Only one master runs kubeadm at any time.
/// </summary>
/// <param name="Title">The title of the stage.</param>
/// <param name="Sentence">What kubeadm does, for users.</param>
/// <param name="Script">The script that runs kubeadm.</param>
/// <param name="StateAfterVote">The <see cref="JoinState"/> that the stage sees on a host that has completed only the first part.</param>
internal sealed record JoinPart(Message Title, Message Sentence, Func<ClusterSpec, ClusterMember, string> Script, string StateAfterVote)
{
    public static JoinPart Whole { get; } =
        new(NodeStepMessages.JoinControlPlaneTitle, NodeStepMessages.RunJoinOfMaster, WholeScript, "partial");

    public static JoinPart UntilVote { get; } =
        new(NodeStepMessages.JoinControlPlaneTitle, NodeStepMessages.RunJoinUntilVote, ScriptUntilVote, "joined");

    public static JoinPart Rest { get; } = new(NodeStepMessages.FinishJoinsTitle, NodeStepMessages.RunRestOfJoin, ScriptOfRest, "voting");

    /// <summary>
    /// True if kubeadm adds etcd's member in a phase of its own, before it waits. Earlier versions end with the vote anyway, and later ones
    /// than the panel knows can have other phases.
    /// </summary>
    public static bool CanSplit(ClusterSpec spec) =>
        spec.Version.IsAtLeast(1, 33)
        && KubernetesReleases.IsKnown(spec.Version)
        && spec.KubeadmConfiguration?.Contains("ControlPlaneKubeletLocalMode", StringComparison.Ordinal) != true;

    private static string WholeScript(ClusterSpec spec, ClusterMember target) =>
        Text(
            "join-master",
            spec,
            target,
            ("WATCH_ETCD", EtcdText.Watch(target.NodeName)),
            ("PATCH_ARGUMENT", KubeadmPatches.ArgumentOfNewMaster(spec))
        );

    private static string ScriptUntilVote(ClusterSpec spec, ClusterMember target) => Text("join-master-until-vote", spec, target);

    private static string ScriptOfRest(ClusterSpec spec, ClusterMember target) =>
        Text("finish-join-of-master", spec, target, ("API_READY", ApiReady.Plan(spec).Script));

    private static string Text(string name, ClusterSpec spec, ClusterMember target, params (string, object)[] more) =>
        ShellScript.Text(
            name,
            [
                ("WRITE_PATCH", KubeadmPatches.Write(spec, target)),
                ("KUBEADM", ShellScript.Text("kubeadm-join")),
                ("ENDPOINT", spec.ControlPlaneEndpoint),
                ("CONFIGURATION", JoinConfiguration.Text(spec, target)),
                .. more,
            ]
        );
}
