using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Says what a change of masters means for the endpoint that a cluster had before the panel took it over.</summary>
internal static class EarlierEndpoint
{
    public static IEnumerable<Message> Warnings(ClusterSpec before, ClusterSpec after)
    {
        var (had, has) = (before.ControlPlane.Select(m => m.Address).ToHashSet(), after.ControlPlane.Select(m => m.Address).ToHashSet());
        if (before.TakenOver is not var (_, endpoint, balancers) || has.Count == 0 || had.SetEquals(has))
        {
            return [];
        }

        return balancers switch
        {
            null when before.TakenOver.NamedMaster is { } master && had.Contains(master) =>
            [
                has.Contains(master)
                    ? TakeOverMessages.NamePointsTo(endpoint, master)
                    : TakeOverMessages.NamedMasterLeaves(endpoint, master),
            ],
            null => had.Except(has).Contains(endpoint.Split(':')[0]) ? [TakeOverMessages.EndpointLeaves(endpoint)] : [],
            [] => [TakeOverMessages.UpdateOwnBalancer(endpoint)],
            _ => [TakeOverMessages.UpdateOwnBalancer(endpoint) + " " + TakeOverMessages.CopyOwnBalancer(balancers)],
        };
    }
}
