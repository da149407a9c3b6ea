using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Keeps a host that has left its cluster from taking a floating IP, also after its next start. It deletes nothing.</summary>
internal sealed class DisableFloatingIps : IStep
{
    private static readonly CheckCommand AreOff = new("off");
    private static readonly ChangeCommand SwitchOff = new("switch-off");

    public string Key => "switch-off-floating-ips";

    public Message Title => FloatingIpMessages.SwitchOffTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            AreOff.Plan(FloatingIpMessages.CheckUnitsOff, ShellScript.Text("floating-ips-off")),
            SwitchOff.Plan(FloatingIpMessages.SwitchOffUnits, ShellScript.Text("switch-off-floating-ips")),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(AreOff, SwitchOff);
}
