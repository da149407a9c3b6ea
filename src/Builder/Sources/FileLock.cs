namespace ClusterPanel.Builder.Sources;

/// <summary>Lets one build at a time write a file. The lock ends with its process.</summary>
public static class FileLock
{
    // EWOULDBLOCK
    private const int Held = 11;

    public static async Task<IDisposable> TakeAsync(string path, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return File.OpenHandle($"{path}.lock", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None, FileOptions.DeleteOnClose);
            }
            catch (IOException e) when (e.HResult == Held)
            {
                await Task.Delay(100, cancellationToken);
            }
        }
    }
}
