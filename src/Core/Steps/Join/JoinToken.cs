using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Finds out, with a real token, whether a node could join. A cluster works without what a join needs.</summary>
internal static class JoinToken
{
    // The exit code of try-join-token.sh.
    private const int IsRefused = 10;

    private static readonly ChangeCommand Try = new("try-token");

    public static PlannedCommand[] Plan(ClusterSpec spec)
    {
        var script = ShellScript.Text(
            "try-join-token",
            ("KUBEADM", "kubeadm --kubeconfig /etc/kubernetes/admin.conf"),
            ("KUBECTL", KubeadmText.Kubectl),
            ("KUBELET_CONFIG", SettingsMap.Kubelet.NameIn(spec.Version)),
            ("READS_NODES", spec.Version.IsAtLeast(1, 18) ? "true" : "false")
        );
        return [ApiReady.Plan(spec).OnAnyMaster(), Try.Plan(NodeStepMessages.TryJoinToken, script, minutes: 3).OnAnyMaster()];
    }

    /// <summary>Why no node could join, or null.</summary>
    public static async Task<Message?> WhyNotAsync(StepContext context, ClusterMember master)
    {
        try
        {
            await context.ChangeAsync(Try, master);
            return null;
        }
        catch (CommandFailedException e) when (e.ExitCode == IsRefused)
        {
            return NodeStepMessages.JoinTokenRefused(e.LastLines is [.., var last] ? last : "");
        }
    }
}
