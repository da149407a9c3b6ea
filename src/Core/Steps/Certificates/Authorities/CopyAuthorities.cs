using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives a node the CAs of the master in its arguments. It needs no API, and restarts nothing.</summary>
internal sealed class CopyAuthorities : IStep<ClusterMember>
{
    public string Key => "copy-cas";

    public Message Title => AuthorityMessages.CopyTitle;

    public ClusterMember DefaultArguments(PlanInput input) => input.Spec.ControlPlane.First();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, ClusterMember arguments) =>
        [AuthorityCopies.PlanAuthorities, .. AuthorityCopies.OnNode];

    public async Task RunAsync(StepContext context)
    {
        var source = context.Spec.Members.Single(m => m.HostId == context.Arguments<ClusterMember>().HostId);
        await AuthorityCopies.UpdateAsync(context, await AuthorityCopies.AuthoritiesOfAsync(context, source));
    }
}
