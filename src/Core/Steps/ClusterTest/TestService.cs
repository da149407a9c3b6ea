using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>Uses the new Service of <see cref="CreateTestRoute"/> from a node's pod, or its route from the node.</summary>
internal sealed class TestService(bool throughGateway) : IStep
{
    // Controllers, kube-proxy and the gateway each need a moment for new objects.
    private const int Seconds = 20;

    private static readonly ReadCommand<string> ReadAddress = new("service-address", line => line);

    public string Key => throughGateway ? "test-gateway" : "test-service";

    public Message Title => throughGateway ? TrialMessages.GatewayTitle : TrialMessages.ServiceTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var service = $"-n kube-system get service {CreateTestRoute.Name} --ignore-not-found -o 'jsonpath={{.spec.clusterIP}}'";
        return
        [
            TestPod.PlanAddress,
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            ReadAddress.Plan(TrialMessages.ReadServiceAddress, $"{KubeadmText.Kubectl} {service}").OnAnyMaster(),
            TestPod.PlanFetch(Title),
            NetworkPolicies.PlanOfTrialPods,
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        if (await TestPod.AddressAsync(context, context.Target) is null)
        {
            context.Remark(TrialMessages.NoServer);
            return;
        }

        var service = await context.ReadAsync(ReadAddress, await context.HealthyControlPlaneAsync());
        if (!Ipv4Networks.IsIPv4(service))
        {
            context.Remark(TrialMessages.NoService);
            return;
        }

        var address = throughGateway ? GatewayAddress(context) : service;
        var host = throughGateway ? CreateTestRoute.HostName : "";
        if (await TestPod.FetchAsync(context, context.Target, $"{Seconds} {address}:80 {host}") != TestPod.Fetched.All)
        {
            var node = context.Target.NodeName;
            var failure = throughGateway ? TrialMessages.RouteUnanswered(node, address) : TrialMessages.ServiceUnanswered(node, address);
            await TestPod.FailUnlessPolicyAsync(context, failure);
        }
    }

    // Without a gateway IP, clients use the nodes' own addresses.
    private static string GatewayAddress(StepContext context)
    {
        var nodes = Traefik.NodesIn(context.Spec);
        return context.Spec.GatewayIp ?? (nodes.FirstOrDefault(m => m.HostId != context.Target.HostId) ?? context.Target).Address;
    }
}
