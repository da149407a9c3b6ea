using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>Asks a cluster about what newer versions of Calico no longer support.</summary>
/// <param name="manifest">The new version.</param>
internal sealed class CalicoUpdateCheck(MemberReader reader, PodNetworkManifest manifest, NetworkUpdate update)
{
    private const int MaxNamed = 20;
    private const int LongestName = 400;

    // https://github.com/projectcalico/calico/pull/11144
    private static readonly Version WithoutAdminPolicies = new(3, 32);

    public static string CpuScript { get; } = ShellScript.Text("missing-cpu-flags", ("FLAGS", string.Join(' ', HostFactsScript.CpuFlags)));

    public static string PoliciesScript { get; } = ShellScript.Text("admin-network-policies", ("KUBECTL", KubeadmText.Kubectl));

    /// <exception cref="ConflictException">The new version cannot run on a node.</exception>
    public async Task ThrowIfProcessorIsOldAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        if (!manifest.NeedsRecentHost)
        {
            return;
        }

        var answers = await ReadAsync(spec.Members, NetworkUpdateMessages.ReadProcessor, CpuScript, cancellationToken);
        var old = answers.Where(a => a.Lines.Count > 0).Select(a => a.Node.NodeName).ToList();
        if (old.Count > 0)
        {
            throw new ConflictException(NetworkUpdateMessages.ProcessorTooOld(old));
        }
    }

    /// <summary>The risk that policies stay in the cluster, and no longer have an effect.</summary>
    public async Task<IReadOnlyList<Risk>> FindEndingPoliciesAsync(ClusterMember master, CancellationToken cancellationToken)
    {
        var crosses =
            VersionOf(update.DaemonSet.Before) < WithoutAdminPolicies && VersionOf(update.DaemonSet.After) >= WithoutAdminPolicies;
        if (manifest.Network != "Calico" || !crosses)
        {
            return [];
        }

        var policies = (await ReadAsync([master], NetworkUpdateMessages.ReadAdminPolicies, PoliciesScript, cancellationToken))[0].Lines;
        return policies.Count == 0 ? [] : [new("pod-network:admin-policies", NetworkUpdateMessages.AdminPoliciesEnd(policies))];
    }

    private static Version? VersionOf(NetworkObject daemonSet) =>
        PartVersion.Number(PartVersion.TagOf(daemonSet.Images.FirstOrDefault("")));

    private async Task<List<(ClusterMember Node, List<string> Lines)>> ReadAsync(
        IEnumerable<ClusterMember> nodes,
        Message what,
        string script,
        CancellationToken cancellationToken
    )
    {
        var read = await reader.RunAsync(nodes, what, _ => script, Parse, cancellationToken);
        return [.. read.Select(r => (r.Member, r.Answer ?? throw new ConflictException(r.Error!.Reason)))];

        List<string> Parse(ClusterMember node, CommandResult result)
        {
            if (!result.Succeeded)
            {
                throw new CommandFailedException(node.HostName, what, result.ExitCode, result.LastLine);
            }

            var lines = result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Take(MaxNamed);
            return HostAnswer.Read(node.HostName, what, () => lines.Select(line => HostAnswer.Text(what, line, LongestName)).ToList());
        }
    }
}
