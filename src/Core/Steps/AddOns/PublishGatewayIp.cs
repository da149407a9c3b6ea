using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Lets Ingresses and Gateways show the gateway IP, or none, and tells Traefik where to serve its metrics. Any master does the work, so the
/// stage's host only gives it a place in the plan.
/// </summary>
internal sealed class PublishGatewayIp : IStep
{
    private static readonly ChangeCommand Publish = new("publish");
    private static readonly ReadCommand RolledOut = new("rolled-out");
    private static readonly ChangeCommand Clear = new("clear");

    public string Key => "publish-gateway-ip";

    public Message Title => AddOnMessages.PublishTitle;

    public bool Restarts => true;

    /// <summary>Also follows each script that creates the gateway's DaemonSet.</summary>
    public static string Script(ClusterSpec spec) =>
        ShellScript.Text("publish-gateway-ip", [("KUBECTL", KubeadmText.Kubectl), .. Traefik.Addresses(spec)]);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var kubectl = ("KUBECTL", KubeadmText.Kubectl);
        return
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            Publish.Plan(AddOnMessages.Publish, Script(input.Spec)).OnAnyMaster(),
            RolledOut.Plan(AddOnMessages.CheckRunning, ShellScript.Text("gateway-rolled-out", kubectl)).OnAnyMaster(),
            Clear.Plan(AddOnMessages.ClearAddresses, ShellScript.Text("clear-ingress-addresses", kubectl), minutes: 10).OnAnyMaster(),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        await context.ChangeAsync(Publish, master);

        // Traefik's pods are replaced one node at a time.
        var limit = TimeSpan.FromMinutes(3 + Traefik.NodesIn(context.Spec).Count);
        var isStalled = false;
        await context.UntilAsync(new Wait(AddOnMessages.Running, limit, AddOnMessages.WhyNotRunning), async () =>
        {
            var result = await context.TryReadAsync(RolledOut, master);
            isStalled = result.Output.Trim() == "stalled";
            return result.Succeeded ? null : result.LastLine;
        });
        if (isStalled)
        {
            context.Remark(AddOnMessages.PublishStalled);
        }

        if (context.Spec.GatewayIp is null)
        {
            await context.ChangeAsync(Clear, master);
        }
    }
}
