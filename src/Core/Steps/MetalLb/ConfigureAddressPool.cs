using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives MetalLB the cluster's ranges, or deletes the panel's pool if there are none. The owner's pools stay.</summary>
internal sealed class ConfigureAddressPool : IStep<AddressPoolOptions>
{
    private static readonly CheckCommand IsRight = new("pool");
    private static readonly ChangeCommand Configure = new("configure");

    public string Key => "address-pool";

    public Message Title => MetalLbMessages.PoolTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.AddOns;

    public AddressPoolOptions DefaultArguments(PlanInput input) => new(Replace: false);

    /// <summary>A script that includes <c>address-pool-functions.sh</c>.</summary>
    public static string Script(string name, ClusterSpec spec, bool replace) =>
        ShellScript.Text(
            name,
            ("KUBECTL", KubeadmText.Kubectl),
            ("RANGES", string.Join(' ', MetalLb.Pool(spec))),
            ("REPLACE", replace ? "true" : "false")
        );

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, AddressPoolOptions arguments) =>
        [
            ApiReady.Plan(input.Spec),
            IsRight.Plan(MetalLbMessages.CheckPool, Script("address-pool-state", input.Spec, arguments.Replace)),
            Configure.Plan(
                input.Spec.LoadBalancerIps is null ? MetalLbMessages.DeletePool : MetalLbMessages.ApplyPool(MetalLb.Pool(input.Spec)),
                Script("configure-address-pool", input.Spec, arguments.Replace),
                minutes: 5
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.EnsureAsync(IsRight, Configure);
    }
}
