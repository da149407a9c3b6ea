using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Says what a change of masters means for the endpoint that a cluster had before the panel took it over.</summary>
internal static class EarlierEndpoint
{
    public static IEnumerable<Message> Warnings(ClusterSpec before, ClusterSpec after)
    {
        var oldMasters = before.ControlPlane.Select(m => m.Address).ToHashSet();
        var newMasters = after.ControlPlane.Select(m => m.Address).ToHashSet();
        if (before.TakenOver is not { } takenOver || newMasters.Count == 0 || oldMasters.SetEquals(newMasters))
        {
            return [];
        }

        var endpoint = takenOver.Endpoint;
        if (takenOver.Balancers is { } balancers)
        {
            var update = TakeOverMessages.UpdateOwnBalancer(endpoint);
            return balancers.Count == 0 ? [update] : [update + " " + TakeOverMessages.CopyOwnBalancer(balancers)];
        }

        if (takenOver.NamedMaster is { } master && oldMasters.Contains(master))
        {
            return newMasters.Contains(master)
                ? [TakeOverMessages.NamePointsTo(endpoint, master)]
                : [TakeOverMessages.NamedMasterLeaves(endpoint, master)];
        }

        var endpointLeaves = oldMasters.Except(newMasters).Contains(endpoint.Split(':')[0]);
        return endpointLeaves ? [TakeOverMessages.EndpointLeaves(endpoint)] : [];
    }
}
