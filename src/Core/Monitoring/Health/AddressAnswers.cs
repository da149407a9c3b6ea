using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Compares what the nodes that share a floating IP have heard when they asked the network for it.</summary>
internal static class AddressAnswers
{
    /// <summary>The machines that answer although they do not share an address, by that address.</summary>
    public static Dictionary<string, Responder> FindStrangers(ClusterSpec spec, IReadOnlyList<NodeReading> readings)
    {
        Dictionary<string, Responder> strangers = [];
        foreach (var ip in SharedIp.All)
        {
            if (FindStranger(ip, spec, readings) is { } stranger)
            {
                strangers[ip.AddressIn(spec)!] = stranger;
            }
        }

        return strangers;
    }

    // A node learns only of the first answer, so the holder must ask if there is one: its own answer would hide a second one from others.
    private static Responder? FindStranger(SharedIp ip, ClusterSpec spec, IReadOnlyList<NodeReading> readings)
    {
        var sharing = readings.Where(r => r.Responders.ContainsKey(ip)).ToList();
        var holders = sharing.FindAll(r => r.Holds.Contains(ip));
        // Several holders hear each other, which is a finding of its own. A node that the panel cannot read may be the holder.
        if (holders.Count > 1 || (holders.Count == 0 && sharing.Count < ip.NodesIn(spec).Count))
        {
            return null;
        }

        var asking = holders.Count == 1 ? holders : sharing;
        return asking.Select(r => r.Responders[ip]).FirstOrDefault(responder => responder is not null);
    }
}
