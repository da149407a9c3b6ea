using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>Updates the list of members in a firewall that <see cref="OpenFirewall"/> has opened. Other hosts stay as they are.</summary>
internal sealed class ListMembersInFirewall : IStep
{
    private static readonly CheckCommand AreListed = new("members");
    private static readonly ChangeCommand List = new("list-members");

    public string Key => "firewall-members";

    public Message Title => HostStepMessages.ListMembersTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var pods = ("PODS", Ipv4Networks.Parse(input.Spec.PodSubnet));
        return
        [
            AreListed.Plan(
                HostStepMessages.CheckMembers,
                ShellScript.Text("firewall-members-state", pods),
                input: HostStepMessages.MembersInput
            ),
            List.Plan(
                HostStepMessages.ListMembers,
                ShellScript.Text("list-firewall-members", pods),
                minutes: 3,
                input: HostStepMessages.MembersInput
            ),
        ];
    }

    public Task RunAsync(StepContext context) => FirewallMembers.EnsureAsync(context, AreListed, List);
}
