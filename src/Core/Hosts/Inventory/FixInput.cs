namespace ClusterPanel.Core.Hosts;

/// <summary>What users enter before a fix runs.</summary>
public enum FixInput
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>The host's name in the inventory, because the fix deletes the data of a node.</summary>
    HostName,

    /// <summary>The address of a DNS server. The script gets it as <c>$nameserver</c>.</summary>
    Nameserver,
}
