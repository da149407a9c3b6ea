using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Finds a policy of the owner that can explain why pods in <c>kube-system</c> are not reached.</summary>
internal static class NetworkPolicies
{
    private const int MaxLength = 400;

    private static readonly ReadCommand<string?> Find = new("policy", line => Parse(HostAnswer.Lines(line)));

    /// <summary>A script for a master, about the pods of the DNS. A policy for all pods, such as a default deny, counts too.</summary>
    public static string OfDns { get; } = Script("k8s-app=kube-dns");

    public static PlannedCommand PlanOfDns { get; } = Find.Plan(TrialMessages.FindPolicy, OfDns).OnAnyMaster();

    public static PlannedCommand PlanOfTrialPods { get; } = Find.Plan(TrialMessages.FindPolicy, Script(TrialPod.Label)).OnAnyMaster();

    /// <summary>The kind and name of the policy, or null.</summary>
    /// <exception cref="FormatException">The text is invalid.</exception>
    public static string? Parse(ILookup<string, string> lines) =>
        lines["policy"].FirstOrDefault() is { } name ? HostAnswer.Text(TrialMessages.FindPolicy, name, MaxLength) : null;

    public static Task<string?> FindAsync(StepContext context, ClusterMember master) => context.ReadAsync(Find, master);

    private static string Script(string pods) => ShellScript.Text("find-network-policy", ("KUBECTL", KubeadmText.Kubectl), ("PODS", pods));
}
