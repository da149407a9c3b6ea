using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Verifies a node with facts that are newer than the step: its Lease was renewed, it is Ready, and a new pod resolves a name. A worker
/// reaches the API server through the virtual IP. A master's etcd responds, its API server can read the logs of pods, and no client on the
/// master uses another master's API server.
/// Until the user has installed the pod network, it checks what is possible without one.
/// </summary>
internal sealed class VerifyNode : IStep
{
    // A time has 27 characters.
    private const int MaxWordLength = 64;

    private static readonly TimeSpan DnsPatience = TimeSpan.FromMinutes(4);
    private static readonly ReadCommand ReadNode = new("node");
    private static readonly ReadCommand<(Outcome, string)> OwnEtcd = new("etcd", Parse);
    private static readonly ChangeCommand RestartKubelet = new("restart-kubelet");
    private static readonly ReadCommand<(Outcome, string)> PodLog = new("logs", Parse);
    private static readonly ChangeCommand AllowLogs = new("allow-logs");
    private static readonly ReadCommand QueryDns = new("dns");
    private static readonly CheckCommand NetworkIsMissing = new("own-network", expected: "missing");

    private enum Outcome
    {
        Failed,
        Refused,
        Forbidden,
        Right,
    }

    public string Key => "verify-node";

    public Message Title => NodeStepMessages.VerifyNodeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Verify;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            ReadNode.Plan(NodeStepMessages.ReadNodeState, KubeadmText.NodeScript("node-readiness", target)).OnAnyMaster(),
            .. MayLackNetwork(input.Spec) ? [PlanOwnNetwork(target)] : Array.Empty<PlannedCommand>(),
            .. target.Role == NodeRole.Worker
                ? Own(input.Spec, InstallLoadBalancer.PlanVipCheck(input.Spec))
                :
                [
                    OwnEtcd.Plan(NodeStepMessages.CheckOwnEtcd, EtcdText.State(target.NodeName)),
                    RestartKubelet.Plan(NodeStepMessages.RestartKubeletForEtcd, """systemctl restart kubelet"""),
                    .. Own(input.Spec, OtherMasters.Plan(input.Spec, target)),
                    PodLog.Plan(NodeStepMessages.ReadPodLog, KubeletAccess.ReadLog(target)),
                    AllowLogs.Plan(NodeStepMessages.AllowPodLogs, KubeletAccess.Grant),
                ],
            .. Own(input.Spec, [.. HostSnapshot.PlanRestore, HostSnapshot.PlanSave(NodeStepMessages.ReadHostRecord)]),
            .. input.Spec.IsSimulator ? [PlanQuery(input.Spec)] : TrialPod.Plan(input.Spec),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = context.Target.Role == NodeRole.ControlPlane ? context.Target : await context.HealthyControlPlaneAsync();
        if (context.Target.Role == NodeRole.ControlPlane)
        {
            await WaitForEtcdAsync(context);
        }

        string? firstRenewal = null;
        var hasNetwork = true;
        Task ReadyAsync(bool withNewLease) =>
            context.UntilAsync(
                new Wait(NodeStepMessages.NodeReadiness(context.Target), TimeSpan.FromMinutes(5), NodeStepMessages.PodNetworkStarting),
                async () =>
                {
                    var result = await context.TryReadAsync(ReadNode, master);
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

                        // If the template finds no condition or no Lease, kubectl prints the whole Node.
                        return result.Error.Contains("jsonpath", StringComparison.Ordinal)
                            ? NodeStepMessages.NodeStateMissing
                            : result.LastLine;
                    }

                    firstRenewal ??= words[1];
                    hasNetwork = words[0] == "True" || !MayLackNetwork(context.Spec) || !await context.HoldsAsync(NetworkIsMissing, master);
                    return words[0] != "True" && hasNetwork ? NodeStepMessages.NodeNotReady(words[0])
                        : withNewLease && words[1] == firstRenewal ? NodeStepMessages.LeaseNotRenewed(firstRenewal)
                        : null;
                }
            );

        // kubelet renews the Lease every ten seconds. In the meantime, the step checks everything else.
        await ReadyAsync(withNewLease: false);
        if (context.Spec.Adopted is null)
        {
            await (
                context.Target.Role == NodeRole.Worker
                    ? context.UntilAsync(InstallLoadBalancer.ForTheVip, InstallLoadBalancer.CheckVip)
                    : context.UntilAsync(OtherMasters.ToEnd(TimeSpan.FromMinutes(1)), OtherMasters.Check)
            );
        }

        if (context.Target.Role == NodeRole.ControlPlane)
        {
            await WaitForLogsAsync(context);
        }

        if (!hasNetwork)
        {
            await context.SayAsync(NodeStepMessages.PodNetworkMissing(context.Target));
            context.Remark(TrialMessages.NoNetwork);
        }
        else if (TrialPod.IsPlanned(context))
        {
            var trial = await TrialPod.RunAsync(context, master, DnsPatience, []);
            context.Remark(trial.Failure is null ? trial.NotTested : throw context.Failure(TrialMessages.Try, trial.Failure));
        }
        else if (DnsPart.IsIn(context.Spec))
        {
            // The simulator runs no pods, and plans of version 1.1 start none. Their hosts ask instead.
            await WaitForDnsAsync(context);
            context.Remark(context.Spec.IsSimulator ? TrialMessages.Simulator : null);
        }

        if (context.Spec.Adopted is null)
        {
            await SaveRecordAsync(context);
        }

        await ReadyAsync(withNewLease: true);
    }

    // A take-over needs nodes that are Ready, so that cluster's network is installed.
    private static bool MayLackNetwork(ClusterSpec spec) => spec is { HasOwnNetwork: true, TakenOver: null };

    // An adopted cluster has its own way to the API, and its hosts have no record of their original state.
    private static PlannedCommand[] Own(ClusterSpec spec, params PlannedCommand[] commands) => spec.Adopted is null ? commands : [];

    private static (Outcome, string) Parse(string line) => (HostAnswer.Word<Outcome>(line), line);

    // The status of the Ready condition, and when the Lease was renewed. Empty if one of them is missing.
    private static string[] ReadState(string output) =>
        output.Trim().Split(' ', 3) is [var ready, var renewal]
            ?
            [
                HostAnswer.Text(NodeStepMessages.ReadyCondition, ready, MaxWordLength),
                HostAnswer.Text(NodeStepMessages.LeaseTime, renewal, MaxWordLength),
            ]
            : [];

    // If any node is Ready, the network is installed, and this node only waits for its pod.
    private static PlannedCommand PlanOwnNetwork(ClusterMember target) =>
        NetworkIsMissing.Plan(NodeStepMessages.CheckOwnPodNetwork, KubeadmText.NodeScript("own-network-state", target)).OnAnyMaster();

    private static PlannedCommand PlanQuery(ClusterSpec spec) =>
        QueryDns.Plan(
            NodeStepMessages.QueryDns,
            ShellScript.Text("dns-query", ("ADDRESS", DnsAddress(spec))),
            input: NodeStepMessages.DnsQuery
        );

    // If the host has lost its record, the rest of it must not replace the panel's copy.
    private static async Task SaveRecordAsync(StepContext context)
    {
        if (await context.ReadAsync(HostSnapshot.State) == RecordState.There)
        {
            await HostSnapshot.SaveAsync(context);
        }
        else if (await HostSnapshot.OpenAsync(context) is { } record)
        {
            await context.SayAsync(NodeStepMessages.HostRecordLost);
            await context.ChangeAsync(HostSnapshot.Restore, input: record);
        }
    }

    private static Task WaitForEtcdAsync(StepContext context) =>
        context.UntilAsync(new Wait(NodeStepMessages.OwnEtcd, TimeSpan.FromMinutes(3), NodeStepMessages.EtcdNotStarting), async () =>
        {
            var (outcome, text) = await context.ReadAsync(OwnEtcd);
            if (outcome == Outcome.Refused)
            {
                await context.SayAsync(NodeStepMessages.EtcdPodRejected);
                await context.ChangeAsync(RestartKubelet);
            }

            return outcome == Outcome.Right ? null : text;
        });

    private static async Task WaitForLogsAsync(StepContext context)
    {
        var isAllowed = false;
        await context.UntilAsync(
            new Wait(NodeStepMessages.LogOfPod, TimeSpan.FromMinutes(2), NodeStepMessages.KubeletPortBlocked),
            async () =>
            {
                var (outcome, text) = await context.ReadAsync(PodLog);
                if (outcome == Outcome.Forbidden && !isAllowed)
                {
                    await context.SayAsync(NodeStepMessages.PodLogsForbidden);
                    await context.ChangeAsync(AllowLogs);
                    isAllowed = true;
                }

                return outcome == Outcome.Right ? null : text;
            }
        );
    }

    private static async Task WaitForDnsAsync(StepContext context)
    {
        var services = Ipv4Networks.Parse(context.Spec.ServiceSubnet);
        var name = $"kubernetes.default.svc.{context.Spec.DnsDomain}";
        await context.UntilAsync(
            new Wait(NodeStepMessages.DnsResponse(context.Target), DnsPatience, NodeStepMessages.DnsStartingOrBlocked),
            async () =>
            {
                try
                {
                    var addresses = await LookUpAsync(context, name);
                    return addresses.Contains(services.AddressAt(1))
                        ? null
                        : NodeStepMessages.DnsAnswerWrong(name, addresses, services.AddressAt(1));
                }
                catch (Exception e) when (e is IOException or HostUnreachableException)
                {
                    return e.Reason;
                }
            }
        );
    }

    private static async Task<IReadOnlyList<string>> LookUpAsync(StepContext context, string name)
    {
        try
        {
            await using var forward = await context.ForwardAsync(context.Target, DnsAddress(context.Spec), 53);
            return await ClusterDns.LookUpAsync(forward.LocalPort, name, context.Stopped);
        }
        catch (ForwardingForbiddenException)
        {
            var result = await context.TryReadAsync(QueryDns, input: ClusterDns.Question(name));
            return result.Succeeded
                ? ClusterDns.Read(result.RawOutput)
                : throw new IOException(result.Error.Length > 0 ? result.LastLine : NetworkingMessages.ClusterDnsDown.English);
        }
    }

    private static string DnsAddress(ClusterSpec spec) => Ipv4Networks.Parse(spec.ServiceSubnet).AddressAt(10);
}
