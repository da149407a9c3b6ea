using System.Text.Json;

namespace ClusterPanel.Web.Accounts;

/// <summary>Files with tokens or keys, which only their owner can read.</summary>
internal static class PrivateFile
{
    /// <exception cref="IOException">It exists.</exception>
    public static FileStream Create(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            Directory.CreateDirectory(
                Path.GetDirectoryName(Path.GetFullPath(path))!,
                options.UnixCreateMode.Value | UnixFileMode.UserExecute
            );
        }

        return new(path, options);
    }

    public static void ReplaceWithJson(string path, object value)
    {
        // An existing file would keep its mode.
        if (File.Exists(path))
        {
            File.Delete(path);
        }

        using var file = Create(path);
        JsonSerializer.Serialize(file, value, JsonSerializerOptions.Web);
    }
}
