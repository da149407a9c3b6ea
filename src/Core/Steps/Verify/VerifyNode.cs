using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Verifies a node with facts that are newer than the step: its Lease was renewed, it is Ready, and cluster DNS responds to it. A worker
/// reaches the API server through the virtual IP. A master's etcd responds, its API server can read the logs of pods, and no client on the
/// master uses another master's API server.
/// Until the user has installed the pod network, it checks what is possible without one.
/// </summary>
public sealed class VerifyNode : IStep
{
    private const string OwnNetworkKey = "own-network";
    private const string DnsKey = "dns";
    private const string LogsKey = "logs";
    private const string AllowLogsKey = "allow-logs";

    // A time has 27 characters.
    private const int MaximumWordLength = 64;

    /// <inheritdoc/>
    public string Key => "verify-node";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.VerifyNodeTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            PlannedCommand.Read(
                "node",
                NodeStepMessages.ReadNodeState,
                ShellScript.Text("node-readiness", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName))
            ) with
            {
                OnControlPlane = true,
            },
            .. input.Spec.HasOwnNetwork ? [OwnNetwork(target)] : Array.Empty<PlannedCommand>(),
            .. target.Role == NodeRole.Worker
                ? new[] { InstallLoadBalancer.VipReady(input.Spec) }
                :
                [
                    PlannedCommand.Read("etcd", NodeStepMessages.CheckOwnEtcd, EtcdText.State(target.NodeName)),
                    PlannedCommand.Change("restart-kubelet", NodeStepMessages.RestartKubeletForEtcd, "systemctl restart kubelet"),
                    OtherMasters.Command(input.Spec, target),
                    PlannedCommand.Read(LogsKey, NodeStepMessages.ReadPodLog, KubeletAccess.ReadLog(target)),
                    PlannedCommand.Change(AllowLogsKey, NodeStepMessages.AllowPodLogs, KubeletAccess.Grant),
                ],
            HostSnapshot.Machine,
            HostSnapshot.Read,
            HostSnapshot.Restore,
            PlannedCommand.Read("read-record", NodeStepMessages.ReadHostRecord, HostSnapshot.Pack),
            PlannedCommand.Read(DnsKey, NodeStepMessages.QueryDns, ShellScript.Text("dns-query", ("ADDRESS", DnsAddress(input.Spec)))) with
            {
                Input = NodeStepMessages.DnsQuery,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master =
            context.Target.Role == NodeRole.ControlPlane ? context.Target : await context.HealthyControlPlaneAsync(cancellationToken);
        if (context.Target.Role == NodeRole.ControlPlane)
        {
            await WaitForEtcdAsync(context, cancellationToken);
        }

        string? firstRenewal = null;
        var hasNetwork = true;
        Task ReadyAsync(bool withNewLease) =>
            context.UntilAsync(
                new Wait(NodeStepMessages.NodeReadiness(context.Target), TimeSpan.FromMinutes(5), NodeStepMessages.PodNetworkStarting),
                async token =>
                {
                    var result = await context.TryReadAsync("node", token, master);
                    var words = result.Succeeded
                        ? HostAnswer.Read(master.HostName, NodeStepMessages.NodeState, result.Output, ReadState)
                        : [];
                    if (words.Length != 2)
                    {
                        // A new node gets its Lease up to ten seconds after the join. It is then newer than the step without a renewal.
                        if (result.Error.Contains("(NotFound): leases.", StringComparison.Ordinal))
                        {
                            firstRenewal ??= "";
                        }

                        return result.LastLine;
                    }

                    firstRenewal ??= words[1];
                    hasNetwork =
                        words[0] == "True"
                        || !context.Spec.HasOwnNetwork
                        || await context.ReadAsync(OwnNetworkKey, token, master) != "missing";
                    return words[0] != "True" && hasNetwork ? NodeStepMessages.NodeNotReady(words[0])
                        : withNewLease && words[1] == firstRenewal ? NodeStepMessages.LeaseNotRenewed(firstRenewal)
                        : null;
                },
                cancellationToken
            );

        // kubelet renews the Lease every ten seconds. In the meantime, the step checks everything else.
        await ReadyAsync(withNewLease: false);
        if (context.Target.Role == NodeRole.Worker)
        {
            await context.UntilAsync(InstallLoadBalancer.ForTheVip, "vip-ready", cancellationToken);
        }
        else
        {
            await context.UntilAsync(OtherMasters.ToEnd(TimeSpan.FromMinutes(1)), OtherMasters.Key, cancellationToken);
            await WaitForLogsAsync(context, cancellationToken);
        }

        if (hasNetwork)
        {
            await WaitForDnsAsync(context, cancellationToken);
        }
        else
        {
            await context.SayAsync(NodeStepMessages.PodNetworkMissing(context.Target), cancellationToken);
        }

        await SaveRecordAsync(context, cancellationToken);
        await ReadyAsync(withNewLease: true);
    }

    // The status of the Ready condition, and when the Lease was renewed. Empty if one of them is missing.
    private static string[] ReadState(string output) =>
        output.Trim().Split(' ', 3) is [var ready, var renewal]
            ?
            [
                HostAnswer.Text(NodeStepMessages.ReadyCondition, ready, MaximumWordLength),
                HostAnswer.Text(NodeStepMessages.LeaseTime, renewal, MaximumWordLength),
            ]
            : [];

    // If any node is Ready, the network is installed, and this node only waits for its pod.
    private static PlannedCommand OwnNetwork(ClusterMember target) =>
        PlannedCommand.Read(
            OwnNetworkKey,
            NodeStepMessages.CheckOwnPodNetwork,
            ShellScript.Text("own-network-state", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName))
        ) with
        {
            OnControlPlane = true,
        };

    // If the host has lost its record, the rest of it must not replace the panel's copy.
    private static async Task SaveRecordAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (await context.ReadAsync("record", cancellationToken) == "there")
        {
            await HostSnapshot.SaveAsync(context, cancellationToken);
        }
        else if (await HostSnapshot.OpenAsync(context, cancellationToken) is { } record)
        {
            await context.SayAsync(NodeStepMessages.HostRecordLost, cancellationToken);
            await context.ChangeAsync("restore-record", cancellationToken, input: record);
        }
    }

    private static Task WaitForEtcdAsync(StepContext context, CancellationToken cancellationToken) =>
        context.UntilAsync(
            new Wait(NodeStepMessages.OwnEtcd, TimeSpan.FromMinutes(3), NodeStepMessages.EtcdNotStarting),
            async token =>
            {
                var state = await context.ReadAsync("etcd", token);
                if (state == "refused")
                {
                    await context.SayAsync(NodeStepMessages.EtcdPodRejected, token);
                    await context.ChangeAsync("restart-kubelet", token);
                }

                return state == "right" ? null : state;
            },
            cancellationToken
        );

    private static async Task WaitForLogsAsync(StepContext context, CancellationToken cancellationToken)
    {
        var isAllowed = false;
        await context.UntilAsync(
            new Wait(NodeStepMessages.LogOfPod, TimeSpan.FromMinutes(2), NodeStepMessages.KubeletPortBlocked),
            async token =>
            {
                var state = await context.ReadAsync(LogsKey, token);
                if (state == KubeletAccess.Forbidden && !isAllowed)
                {
                    await context.SayAsync(NodeStepMessages.PodLogsForbidden, token);
                    await context.ChangeAsync(AllowLogsKey, token);
                    isAllowed = true;
                }

                return state == "right" ? null : state;
            },
            cancellationToken
        );
    }

    private static async Task WaitForDnsAsync(StepContext context, CancellationToken cancellationToken)
    {
        var services = Ipv4Networks.Parse(context.Spec.ServiceSubnet);
        var name = $"kubernetes.default.svc.{context.Spec.DnsDomain}";
        await context.UntilAsync(
            new Wait(NodeStepMessages.DnsResponse(context.Target), TimeSpan.FromMinutes(4), NodeStepMessages.DnsStartingOrBlocked),
            async token =>
            {
                try
                {
                    var addresses = await LookUpAsync(context, name, token);
                    return addresses.Contains(services.AddressAt(1))
                        ? null
                        : NodeStepMessages.DnsAnswerWrong(name, addresses, services.AddressAt(1));
                }
                catch (Exception e) when (e is IOException or HostUnreachableException)
                {
                    return e.Reason;
                }
            },
            cancellationToken
        );
    }

    private static async Task<IReadOnlyList<string>> LookUpAsync(StepContext context, string name, CancellationToken cancellationToken)
    {
        try
        {
            await using var forward = await context.ForwardAsync(context.Target, DnsAddress(context.Spec), 53, cancellationToken);
            return await ClusterDns.LookUpAsync(forward.LocalPort, name, cancellationToken);
        }
        catch (ForwardingForbiddenException)
        {
            var result = await context.TryReadAsync(DnsKey, cancellationToken, input: ClusterDns.Question(name));
            return result.Succeeded
                ? ClusterDns.Read(result.RawOutput)
                : throw new IOException(result.Error.Length > 0 ? result.LastLine : NetworkingMessages.ClusterDnsDown.English);
        }
    }

    private static string DnsAddress(ClusterSpec spec) => Ipv4Networks.Parse(spec.ServiceSubnet).AddressAt(10);
}
