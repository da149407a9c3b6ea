using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Puts a master's CA into <c>cluster-info</c>, from which joining nodes take it. The controller manager updates the copies that pods
/// mount, and the step waits for those of one namespace.
/// </summary>
internal sealed class PublishAuthority : IStep
{
    private static readonly ReadCommand ReadForPods = new("copies-for-pods");

    public string Key => "publish-ca";

    public Message Title => AuthorityMessages.PublishTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var kubectl = ("KUBECTL", KubeadmText.Kubectl);
        var replace = ShellScript.Text("replace-ca-of-cluster-info", kubectl);
        return
        [
            AuthorityCopies.PlanAuthorities,
            AuthorityCopies.Read.Plan(AuthorityMessages.ReadClusterInfo, ShellScript.Text("read-ca-of-cluster-info", kubectl)),
            AuthorityCopies.Replace.Plan(AuthorityMessages.ReplaceInClusterInfo, replace, input: AuthorityMessages.Pairs),
            ReadForPods.Plan(AuthorityMessages.ReadCopiesForPods, ShellScript.Text("read-ca-of-pods", kubectl)),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        // kubectl can go through the owner's load balancer, which notices a restarted master later.
        await context.UntilAsync(ApiReady.ForOwn, AuthorityCopies.Read);
        var authorities = await AuthorityCopies.AuthoritiesOfAsync(context, context.Target);
        await AuthorityCopies.UpdateAsync(context, authorities);
        await context.UntilAsync(
            new Wait(AuthorityMessages.CopiesForPods, TimeSpan.FromMinutes(5), AuthorityMessages.ControllerManagerPublishes),
            async () => await AuthorityCopies.OutdatedAsync(context, ReadForPods, authorities) == "" ? null : AuthorityMessages.OldCopyStays
        );
    }
}
