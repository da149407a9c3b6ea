namespace ClusterPanel.Core.Packages;

/// <summary>The limits of what the panel reads in packages, archives of images and backups. docs/security.md lists them.</summary>
public static class ArchiveLimits
{
    /// <summary>What any archive may unpack to.</summary>
    public const int UnpackedGiB = 64;

    /// <summary>How many times its own size a package or an archive of images may unpack to. Programs shrink to a third.</summary>
    public const int Ratio = 100;

    /// <summary>The size up to which <see cref="Ratio"/> does not count.</summary>
    public const int AlwaysAllowedMiB = 512;

    /// <summary>Entries of a package.</summary>
    public const int PackageEntries = 20_000;

    /// <summary>Entries of the container runtime's archive in a package.</summary>
    public const int RuntimeEntries = 10_000;

    /// <summary>Entries of an archive of images.</summary>
    public const int ImageEntries = 100_000;

    /// <summary>Entries of a backup.</summary>
    public const int BackupEntries = 10_000;

    /// <summary>The names and attributes of all entries of a package or an archive of images. Readers keep them in memory.</summary>
    public const int NamesMiB = 16;

    /// <summary>The names of images in an archive.</summary>
    public const int Images = 2_000;

    /// <summary>How many lists of images may be nested above a manifest.</summary>
    public const int NestedLists = 3;

    /// <summary>How often the lists and manifests of all images together may name a file.</summary>
    public const int References = 200_000;

    /// <summary>A backup without its snapshot. The settings have up to 5 MiB of files, and the master gives up to 4 MiB.</summary>
    public const int BackupFilesMiB = 32;
}
