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
internal sealed class ConfigureApiServerName : IStep
{
    private static readonly CheckCommand HasLines = new("hosts");
    private static readonly ChangeCommand WriteLines = new("write-hosts");

    public string Key => "api-server-name";

    public Message Title => HostStepMessages.ConfigureApiServerNameTitle;

    /// <summary>The lines in the hosts file of a member that has joined.</summary>
    public static IReadOnlyList<string> FinalLines(ClusterSpec spec, ClusterMember member) => Lines(spec, member, ApiAddress(spec, member));

    /// <summary>
    /// The lines with another address for the API server's name. They include the node's own name, which kubeadm and kubelet resolve.
    /// </summary>
    public static IReadOnlyList<string> Lines(ClusterSpec spec, ClusterMember member, string apiAddress) =>
        [$"{member.Address} {member.NodeName}", $"{apiAddress} {spec.ApiServerName}"];

    /// <summary>The address that the API server's name has on a member.</summary>
    public static string ApiAddress(ClusterSpec spec, ClusterMember member) =>
        member.Role == NodeRole.Worker ? spec.VirtualIp : member.Address;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            HasLines.Plan(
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
            WriteLines.Plan(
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

    public Task RunAsync(StepContext context) => context.EnsureAsync(HasLines, WriteLines);
}
