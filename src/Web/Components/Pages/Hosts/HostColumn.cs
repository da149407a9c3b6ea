namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>The columns by which the list of hosts can be sorted.</summary>
public enum HostColumn
{
    Name,
    Endpoint,
    User,
    State,
    LastSeen,
    OperatingSystem,
    Architecture,
    Cpus,
    Memory,
    Cluster,
    LastError,
}
