namespace ClusterPanel.Web.Commands;

/// <summary>Where a panel with a command's settings has its data.</summary>
/// <param name="Directory">The data directory.</param>
/// <param name="IsUsed">True if it has the embedded database, or the key or backups of a lost one.</param>
/// <param name="IsPostgres">True if the settings name a PostgreSQL database.</param>
internal sealed record PanelData(string Directory, bool IsUsed, bool IsPostgres);
