using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Starts and enables a node's container runtime and kubelet. Changes nothing on a host that has not joined.</summary>
public sealed class StartNodeServices : IStep
{
    /// <summary>
    /// A command that succeeds on a host that has joined a cluster. A new master can have the first file before kubeadm writes the second.
    /// </summary>
    internal const string HasJoined = "{ [ -e /etc/kubernetes/kubelet.conf ] && [ -e /var/lib/kubelet/config.yaml ]; }";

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
                $$"""
                {{HasJoined}} || { echo "it has not joined"; exit 0; }
                for unit in {{ContainerRuntimes.Of(input.Spec).Unit}}.service kubelet.service; do
                  systemctl is-active -q "$unit" || { echo "$unit is $(systemctl is-active "$unit")"; exit 0; }
                  systemctl is-enabled -q "$unit" || { echo "$unit is $(systemctl is-enabled "$unit" 2>/dev/null)"; exit 0; }
                done
                for manifest in {{HostDirectories.PutAside}}/*.yaml; do
                  [ ! -e "$manifest" ] || { echo "${manifest##*/} is set aside for a removal"; exit 0; }
                done
                echo right
                """
            ),
            PlannedCommand.Change(
                "start-services",
                HostStepMessages.StartServices,
                $$"""
                {{HasJoined}} || { echo "{{HostStepMessages.NotJoined.English}}" >&2; exit 1; }
                for unit in {{ContainerRuntimes.Of(input.Spec).Unit}}.service kubelet.service; do
                  systemctl enable -q "$unit"
                  systemctl is-active -q "$unit" || { systemctl reset-failed "$unit" 2>/dev/null || :; systemctl restart "$unit"; }
                done
                for manifest in {{HostDirectories.PutAside}}/*.yaml; do
                  [ ! -e "$manifest" ] || mv -f "$manifest" /etc/kubernetes/manifests/
                done
                """
            ) with
            {
                Timeout = TimeSpan.FromMinutes(3),
            },
        ];

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        CheckChangeVerify.RunAsync(context, "services", "right", "start-services", cancellationToken);
}
