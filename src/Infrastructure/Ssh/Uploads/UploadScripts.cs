using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// The scripts of an upload. The partial file is next to the target. Its name depends on its content, so that only the same content is
/// resumed.
/// </summary>
internal sealed class UploadScripts(string remotePath, string sha256)
{
    /// <summary>Exit code of <see cref="Append"/> if the partial file does not have the expected length.</summary>
    public const int Moved = 72;

    /// <summary>The line that <see cref="Append"/> prints when it accepts no more.</summary>
    public const string Stopped = "stopped";

    /// <summary>Prints "present", or "part BYTES" and "free KIB". Ends an earlier sender whose connection was lost.</summary>
    public string Check => Text("upload-check");

    /// <summary>Appends standard input to the partial file if that has the expected length.</summary>
    public string Append(long offset) => Text("upload-append", ("OFFSET", offset), ("STOPPED", Stopped), ("MOVED", Moved));

    /// <summary>Prints "done" if the content is correct and in place, or "different" after removing wrong content.</summary>
    public string Finish => Text("upload-finish");

    private string Text(string name, params (string, object)[] arguments) =>
        ShellScript.Text(
            typeof(UploadScripts).Assembly,
            name,
            [("SHA256", sha256), ("PATH", RootShell.Quote(remotePath)), ("PART", sha256[..12]), .. arguments]
        ) + "\n";
}
