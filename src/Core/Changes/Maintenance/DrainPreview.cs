using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

internal static class DrainPreview
{
    /// <summary>What would stop or delay the drains of these nodes, as the first responding master finds it.</summary>
    public static async Task<(Message? Warning, IReadOnlyList<Risk> Risks)> CheckAsync(
        MemberReader reader,
        ClusterSpec spec,
        IReadOnlyList<ClusterMember> nodes,
        CancellationToken cancellationToken
    )
    {
        if (nodes.Count == 0)
        {
            return (null, []);
        }

        var command = DrainCheck.Plan(nodes, spec.Version.Minor, isUpgrade: false);
        Message? warning = null;
        foreach (var master in spec.ControlPlane)
        {
            var (_, found, error) = (await reader.ReadAllAsync([master], ReadAsync, cancellationToken))[0];
            if (found is not null)
            {
                return (found.Fix is null ? null : UpgradesMessages.Finding(found with { Risks = [] }), found.Risks);
            }

            warning ??= DrainMessages.NotChecked(error!.Reason);
        }

        return (warning, []);

        async Task<Finding> ReadAsync(ClusterMember master, IHostSession session)
        {
            var result = await session.RunAsync(new HostCommand(command.Sentence, command.Script, command.Timeout), cancellationToken);
            if (!result.Succeeded)
            {
                throw new CommandFailedException(master.HostName, command.Sentence, result.ExitCode, result.FailureLines);
            }

            return HostAnswer.Read(master.HostName, UpgradesMessages.PodList, result.Output, DrainCheck.Of).Clean(result.Redactor);
        }
    }
}
