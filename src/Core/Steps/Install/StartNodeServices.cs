using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Starts and enables a node's container runtime and kubelet. Changes nothing on a host that has not joined.</summary>
internal sealed class StartNodeServices : IStep
{
    private static readonly CheckCommand AreRunning = new("services");
    private static readonly ChangeCommand Start = new("start-services");

    /// <summary>
    /// A command that succeeds on a host that has joined a cluster. A new master can have the first file before kubeadm writes the second.
    /// </summary>
    public static string HasJoined => ShellScript.Text("has-joined");

    public string Key => "node-services";

    public Message Title => HostStepMessages.StartNodeServicesTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            AreRunning.Plan(
                HostStepMessages.CheckServices(ContainerRuntimes.Of(input.Spec)),
                ShellScript.Text(
                    "node-services-state",
                    ("HAS_JOINED", HasJoined),
                    ("RUNTIME", ContainerRuntimes.Of(input.Spec).Unit),
                    ("PUT_ASIDE", HostDirectories.PutAside)
                )
            ),
            Start.Plan(
                HostStepMessages.StartServices,
                ShellScript.Text(
                    "start-node-services",
                    ("HAS_JOINED", HasJoined),
                    ("NOT_JOINED", HostStepMessages.NotJoined.English),
                    ("RUNTIME", ContainerRuntimes.Of(input.Spec).Unit),
                    ("PUT_ASIDE", HostDirectories.PutAside)
                ),
                minutes: 3
            ),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(AreRunning, Start);
}
