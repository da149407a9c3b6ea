namespace ClusterPanel.Infrastructure;

/// <summary>Section <c>Panel</c>: where the panel keeps its own files.</summary>
public sealed class PanelOptions
{
    public const string Section = "Panel";

    /// <summary>Directory of the embedded database and the master key; empty means the user's own data directory.</summary>
    public string DataDirectory { get; set; } = "";

    /// <summary>File with the master key; empty means <c>master.key</c> in the data directory, with SQLite only.</summary>
    public string MasterKeyFile { get; set; } = "";

    /// <summary>Paths of offline packages that the panel registers when it starts.</summary>
    public IList<string> Packages { get; } = [];

    /// <summary>Directory for built, uploaded and downloaded packages; empty means <c>packages</c> in the data directory.</summary>
    public string PackageDirectory { get; set; } = "";

    /// <summary>Package servers and receivers of notifications on the panel's own server, such as <c>localhost:8081</c>.</summary>
    public IList<string> LocalPackageServers { get; } = [];

    public string SqliteFile => Path.Combine(EffectiveDataDirectory, "clusterpanel.db");

    public string DefaultMasterKeyFile => Path.Combine(EffectiveDataDirectory, "master.key");

    public string BackupDirectory => Path.Combine(EffectiveDataDirectory, "backups");

    public string EffectivePackageDirectory =>
        Path.TrimEndingDirectorySeparator(
            Path.GetFullPath(PackageDirectory.Length > 0 ? PackageDirectory : Path.Combine(EffectiveDataDirectory, "packages"))
        );

    public string EffectiveDataDirectory =>
        DataDirectory.Length > 0
            ? DataDirectory
            : Path.Combine(
                Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
                "clusterpanel"
            );
}
