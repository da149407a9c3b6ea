using System.Net.NetworkInformation;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>A machine that answers for an address, as <c>who-answers-function.sh</c> prints it.</summary>
/// <param name="Mac">Its MAC address.</param>
/// <param name="Address">Its own IP address, or null if the host that has asked knows none.</param>
public sealed record Responder(string Mac, string? Address)
{
    /// <summary>Null unless the line begins with a MAC address.</summary>
    internal static Responder? Parse(string? line)
    {
        var words = (line ?? "").Split(' ');
        var isMac = words[0].Count(c => c == ':') == 5 && PhysicalAddress.TryParse(words[0], out _);
        return isMac ? new(words[0], words.Skip(1).FirstOrDefault(Ipv4Networks.IsIPv4)) : null;
    }

    /// <summary>"worker2 (52:54:00:12:34:56)". Another machine is called by its IP address, or only by its MAC address.</summary>
    internal string NameAmong(IEnumerable<ClusterMember> hosts)
    {
        var name = hosts.FirstOrDefault(m => m.Address == Address)?.NodeName ?? Address;
        return name is null ? Mac : $"{name} ({Mac})";
    }
}
