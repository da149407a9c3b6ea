namespace ClusterPanel.Web.Accounts;

/// <summary>The database is empty, but the data directory has keys or backups.</summary>
/// <param name="Directory">The data directory.</param>
/// <param name="Backup">The newest backup of the database there, or null.</param>
/// <param name="IsService">True if the panel is installed, so that the command stops and starts it.</param>
internal sealed record EarlierPanel(string Directory, string? Backup, bool IsService)
{
    public string Command => $"{(IsService ? "sudo " : "")}clusterpanel restore {Backup ?? "FILE"}";

    /// <summary>The warning for a terminal or a log.</summary>
    public IEnumerable<string> Lines()
    {
        yield return $"Warning: The database is empty, but {Directory} has keys or backups of an earlier panel.";
        yield return $"To get that panel and its clusters back, {(IsService ? "" : "stop any running panel and ")}run: {Command}";
        if (Backup is null)
        {
            yield return "No backup of its database is there. Look for one on your backup target. "
                + "Without one, import the backups of clusters with a key from: clusterpanel recovery-keys";
        }

        yield return "If you continue with the empty database instead, those files stay.";
    }
}
