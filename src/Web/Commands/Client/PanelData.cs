namespace ClusterPanel.Web.Commands;

/// <summary>Where a panel with a command's settings has its data.</summary>
/// <param name="Directory">The data directory.</param>
/// <param name="HasSqlite">True if the embedded database exists there.</param>
/// <param name="IsPostgres">True if the settings name a PostgreSQL database.</param>
internal sealed record PanelData(string Directory, bool HasSqlite, bool IsPostgres);
