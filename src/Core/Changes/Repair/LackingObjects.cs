using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a repair would bring back for the add-ons that fail their test.</summary>
/// <param name="Notices">The sentences that tell the user.</param>
internal sealed record LackingObjects(IReadOnlyList<LackingObject> Objects, IReadOnlyList<Message> Notices)
{
    // kubectl runs once for each object of a manifest.
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    /// <summary>Asks the first master that has found a failure, because the repair takes the manifests from that master.</summary>
    public static async Task<LackingObjects> FindAsync(
        MemberReader reader,
        ClusterSpec spec,
        IEnumerable<FailedPart> failed,
        CancellationToken cancellationToken
    )
    {
        if (failed.Where(f => f.Part is AddOnsPart).GroupBy(f => f.Node, f => f.Fault.Subject).FirstOrDefault() is not { } failing)
        {
            return new([], []);
        }

        var script = LackingObject.Script(spec, (spec.AddOns ?? []).Select(a => a.Name).Intersect(failing));
        var (_, objects, error) = (await reader.ReadAllAsync([failing.Key], ReadAsync, cancellationToken))[0];
        return objects is null
            ? new([], [NodePartMessages.LackingUnknown(error!.Reason)])
            : new(objects, [.. LackingObject.Announce(objects)]);

        async Task<IReadOnlyList<LackingObject>> ReadAsync(ClusterMember master, IHostSession session)
        {
            var result = await session.RunAsync(new HostCommand(NodePartMessages.FindLackingObjects, script, Timeout), cancellationToken);
            if (!result.Succeeded)
            {
                throw new CommandFailedException(
                    master.HostName,
                    NodePartMessages.FindLackingObjects,
                    result.ExitCode,
                    result.FailureLines
                );
            }

            return HostAnswer.Read(master.HostName, NodePartMessages.AddOns, result.Output, LackingObject.Parse);
        }
    }
}
