using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The add-ons have their objects, their workloads run, and the gateway may read its routes. The remedy creates what the plan names from
/// the master's copy of the manifest, and replaces the pods that are not Ready. It changes no object that exists, except to add permissions
/// and to publish the gateway IP.
/// </summary>
internal sealed class AddOnsPart : NodePart
{
    /// <summary>What the remedy may bring back. Its planned script contains them.</summary>
    public IReadOnlyList<LackingObject> Lacking { get; init; } = [];

    public override string Key => "add-ons";

    public override Message Name => NodePartMessages.AddOns;

    public override bool IsOfCluster => true;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => node.Role == NodeRole.ControlPlane && spec.AddOns is [_, ..];

    // The repair of a worker replaces the pods that fail there.
    public override IEnumerable<ClusterMember> Testers(ClusterSpec spec, ClusterMember node) =>
        node.Role == NodeRole.ControlPlane ? [node] : spec.ControlPlane;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text(
            "test-add-ons",
            ("KUBECTL", KubeadmText.Kubectl),
            ("NAMES", string.Join(' ', Names(spec))),
            ApplyAddOn.Defaults,
            ("ADDRESS", ShellText.Quote(spec.GatewayIp ?? "")),
            ("GATEWAY", Gateway(spec))
        );

    public override PartFault? Explain(string word, string details) =>
        (word, details.Split(' ', 2)) switch
        {
            ("missing", [var name, var what]) => new(NodePartMessages.AddOnLacks(name, what)) { Subject = name },
            ("forbidden", [var name, var what]) => new(NodePartMessages.GatewayForbidden(name, what.Split(' '))) { Subject = name },
            ("publishes", [var name]) => new(NodePartMessages.GatewayPublishesOther(name)) { Subject = name },
            ("short", [var name, var what]) => new(NodePartMessages.AddOnShort(name, what))
            {
                Subject = name,
                CanFollowFromOtherNodes = true,
            },
            ("pod", [var name, var what]) when what.Split(' ') is [var node, var pod, var why] => new(
                NodePartMessages.AddOnPodFails(pod, name, node, why)
            )
            {
                Subject = name,
                OnNode = node,
                CanFollowFromOtherNodes = true,
            },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [
            .. node.Role == NodeRole.Worker ? [ApiReady.Plan(spec).OnAnyMaster()] : Array.Empty<PlannedCommand>(),
            Remedy
                .Plan(
                    NodePartMessages.RestoreAddOn,
                    ShellScript.Text(
                        "restore-add-on",
                        [
                            .. LackingObject.Arguments(spec),
                            ("FOLDER", LocalPathVolumes.FolderIn(spec)),
                            ("NAMED", ShellText.Quote(string.Join('\n', Lacking.Select(o => o.ToLine())))),
                            .. Traefik.Addresses(spec),
                            ("GATEWAY", Gateway(spec)),
                        ]
                    ),
                    minutes: 10,
                    input: NodePartMessages.AddOnInput
                )
                .OnAnyMaster(),
        ];

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults)
    {
        var master = context.Target.Role == NodeRole.ControlPlane ? context.Target : await context.HealthyControlPlaneAsync();
        foreach (var name in Names(context.Spec).Intersect(faults.Select(f => f.Subject)))
        {
            // Only the fault of pods that are not Ready has this mark. The test omits it while a node is down.
            var replacesPods = faults.Any(f => f.Subject == name && f.CanFollowFromOtherNodes);
            await context.ChangeAsync(Remedy, master, Encoding.UTF8.GetBytes($"{name}\n{(replacesPods ? "yes" : "no")}\n"));
        }
    }

    private static string Gateway(ClusterSpec spec) => ShellText.Quote(spec.AddOns?.FirstOrDefault(a => a.IsGateway)?.Name ?? "");

    private static IEnumerable<string> Names(ClusterSpec spec) => (spec.AddOns ?? []).Select(a => a.Name);
}
