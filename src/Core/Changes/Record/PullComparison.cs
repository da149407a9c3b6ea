using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>How nodes compare with a spec's registries or proxy. Silent nodes, and those with damaged files, are in neither list.</summary>
/// <param name="Same">The nodes that have them.</param>
/// <param name="Other">The nodes to which a change of the panel has given others.</param>
internal sealed record PullComparison(List<ClusterMember> Same, List<ClusterMember> Other)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Lets the nodes compare, as the steps do, so that no password comes from a node.</summary>
    public static async Task<PullComparison> ReadAsync(
        PlannerServices services,
        Guid clusterId,
        PullSetting setting,
        ClusterSpec spec,
        IEnumerable<ClusterMember> nodes,
        CancellationToken cancellationToken
    )
    {
        byte[] input;
        try
        {
            input = await (
                setting == PullSetting.Registries
                    ? ConfigureRegistries.LoginsAsync(spec, OpenAsync)
                    : ConfigureImageProxy.InputAsync(spec, OpenAsync)
            );
        }
        catch (ConflictException)
        {
            // No step can write a password that the panel lacks, and the owner must be able to enter it again.
            return new([], []);
        }

        var read = await services.Members.ReadAllAsync(nodes, CompareAsync, cancellationToken);
        return new(
            [.. read.Where(r => r.Answer is "right").Select(r => r.Member)],
            [.. read.Where(r => r.Answer is "differs" or "stops containers").Select(r => r.Member)]
        );

        Task<byte[]> OpenAsync(ClusterSecret secret) => services.Secrets.OpenAsync(clusterId, secret, cancellationToken);

        async Task<string> CompareAsync(ClusterMember node, IHostSession session)
        {
            var command = new HostCommand(InstalledMessages.Read, Script(setting, spec, node), Timeout) { Input = input };
            return (await session.RunAsync(command, cancellationToken)).Output.Trim();
        }
    }

    public static string Script(PullSetting setting, ClusterSpec spec, ClusterMember node)
    {
        var runtime = ("RUNTIME", ContainerRuntimes.Of(spec).Unit);
        return setting == PullSetting.Registries
            ? ShellScript.Text("registries-as-left", runtime) + "\n" + ConfigureRegistries.StateScript(spec)
            : ShellScript.Text("proxy-as-left", runtime) + "\n" + ConfigureImageProxy.StateScript(spec, node);
    }
}
