using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Writes the cluster's endpoint into the two ConfigMaps that have a kubeconfig. Joining nodes take their server from
/// <c>cluster-info</c>, whichever they were given. Every node must already resolve the endpoint's name.
/// </summary>
internal sealed class StoreEndpoint : IStep
{
    private static readonly CheckCommand IsStored = new("endpoint");
    private static readonly ChangeCommand Store = new("store-endpoint");

    public string Key => "store-endpoint";

    public Message Title => TakeOverMessages.EndpointTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.TakeOverCluster ? StepPhase.Store : null;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        (string, object)[] arguments = [("KUBECTL", KubeadmText.Kubectl), ("ENDPOINT", input.Spec.ControlPlaneEndpoint)];
        return
        [
            ApiReady.Plan(input.Spec),
            IsStored.Plan(TakeOverMessages.CheckEndpoint, ShellScript.Text("endpoint-state", arguments)),
            Store.Plan(
                TakeOverMessages.Endpoint(input.Spec.ControlPlaneEndpoint),
                ShellScript.Text("store-endpoint", arguments),
                minutes: 2
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.EnsureAsync(IsStored, Store);
    }
}
