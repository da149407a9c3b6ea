using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>A host whose key is being approved.</summary>
public sealed class KeyRow(Host host)
{
    public Host Host { get; set; } = host;

    public KeyStage Stage { get; set; } = KeyStage.ReadingKey;

    /// <summary>Why the key was not approved, or null.</summary>
    public string? Problem { get; set; }
}
