using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Directories that the unit of an installed panel hides from it, with <c>ProtectHome</c> and <c>PrivateTmp</c>.</summary>
internal static class HiddenDirectories
{
    private static readonly string[] All = ["/home", "/root", "/tmp", "/var/tmp"];

    /// <summary>For the end of an error message: what to do if the path is in such a directory. Empty for other paths.</summary>
    public static Message Hint(string path) =>
        Array.Find(All, d => path == d || path.StartsWith(d + "/", StringComparison.Ordinal)) is { } hidden
            ? PackageFileMessages.DirectoryHidden(hidden)
            : "";
}
