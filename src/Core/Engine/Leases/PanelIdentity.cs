using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>Identifies this panel for hosts. All processes that share a database have the same ID.</summary>
/// <param name="Id">ID that the database got when it was created.</param>
/// <param name="Process">
/// Name of this process for users: hostname, process ID, a random part and the panel's address. It is one word that needs no quotes in a
/// shell.
/// </param>
public sealed record PanelIdentity(Guid Id, string Process)
{
    /// <summary>The server of this process.</summary>
    public PanelServer Server { get; init; } = new("", []);
}
