using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The entry for the API server's name in the hosts file: the virtual IP on workers, and the master's own address on masters. While a
/// master joins, <see cref="JoinControlPlane"/> changes its entry, and restores it at the end. Other lines, such as those of an earlier
/// cluster, are set aside: what counts is the address that programs get.
/// </summary>
public sealed class ConfigureApiServerName : IStep
{
    /// <inheritdoc/>
    public string Key => "api-server-name";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.ConfigureApiServerNameTitle;

    /// <summary>The lines in the hosts file of a member that has joined.</summary>
    public static IReadOnlyList<string> FinalLines(ClusterSpec spec, ClusterMember member) => Lines(spec, member, ApiAddress(spec, member));

    /// <summary>
    /// The lines with another address for the API server's name. They include the node's own name, which kubeadm and kubelet resolve.
    /// </summary>
    internal static IReadOnlyList<string> Lines(ClusterSpec spec, ClusterMember member, string apiAddress) =>
        [$"{member.Address} {member.NodeName}", $"{apiAddress} {spec.ApiServerName}"];

    private static string ApiAddress(ClusterSpec spec, ClusterMember member) =>
        member.Role == NodeRole.Worker ? spec.VirtualIp : member.Address;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read(
                "hosts",
                HostStepMessages.ReadHostsEntries,
                ShellScript.Text(
                    "hosts-lines-state",
                    ("READ", HostsFile.Read),
                    ("LINES", string.Join(';', FinalLines(input.Spec, target))),
                    ("PATH_UNIT", HostsFile.PathUnit),
                    ("UNIT", HostsFile.Unit),
                    ("NAME", input.Spec.ApiServerName),
                    ("ADDRESS", ApiAddress(input.Spec, target))
                )
            ),
            PlannedCommand.Change(
                "write-hosts",
                target.Role == NodeRole.Worker
                    ? HostStepMessages.ResolveApiServerToVip(input.Spec)
                    : HostStepMessages.ResolveApiServerToItself(input.Spec, target),
                ShellScript.Text(
                    "keep-hosts-lines",
                    ("WRITE_LINES", HostsFile.Write(FinalLines(input.Spec, target))),
                    ("KEEPER", HostsFile.Keeper),
                    ("UNIT", HostsFile.UnitText.TrimEnd('\n')),
                    ("PATH_UNIT", HostsFile.PathUnitText.TrimEnd('\n')),
                    ("NAME", input.Spec.ApiServerName),
                    ("ADDRESS", ApiAddress(input.Spec, target))
                )
            ),
        ];

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        CheckChangeVerify.RunAsync(context, "hosts", "right", "write-hosts", cancellationToken);
}
