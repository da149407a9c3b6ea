using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Starts and enables a node's container runtime and kubelet. Changes nothing on a host that has not joined.</summary>
public sealed class StartNodeServices : IStep
{
    /// <summary>
    /// A command that succeeds on a host that has joined a cluster. A new master can have the first file before kubeadm writes the second.
    /// </summary>
    internal static string HasJoined => ShellScript.Text("has-joined");

    /// <inheritdoc/>
    public string Key => "node-services";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.StartNodeServicesTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read(
                "services",
                HostStepMessages.CheckServices(ContainerRuntimes.Of(input.Spec)),
                ShellScript.Text(
                    "node-services-state",
                    ("HAS_JOINED", HasJoined),
                    ("RUNTIME", ContainerRuntimes.Of(input.Spec).Unit),
                    ("PUT_ASIDE", HostDirectories.PutAside)
                )
            ),
            PlannedCommand.Change(
                "start-services",
                HostStepMessages.StartServices,
                ShellScript.Text(
                    "start-node-services",
                    ("HAS_JOINED", HasJoined),
                    ("NOT_JOINED", HostStepMessages.NotJoined.English),
                    ("RUNTIME", ContainerRuntimes.Of(input.Spec).Unit),
                    ("PUT_ASIDE", HostDirectories.PutAside)
                )
            ) with
            {
                Timeout = TimeSpan.FromMinutes(3),
            },
        ];

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        CheckChangeVerify.RunAsync(context, "services", "right", "start-services", cancellationToken);
}
