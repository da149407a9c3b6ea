namespace ClusterPanel.Core.Backups;

/// <summary>The files of a target. It connects when it is first used, and its exceptions are those of its library.</summary>
public interface IBackupFolder : IDisposable
{
    /// <summary>Writes a new file. It gets its name only when it is complete. A failure leaves nothing that can be removed.</summary>
    Task WriteAsync(string name, Stream content, CancellationToken cancellationToken);

    /// <summary>Opens a file for reading.</summary>
    Task<Stream> OpenAsync(string name, CancellationToken cancellationToken);

    /// <summary>The size of a file. Null if the target responds, but lacks the file or does not let the panel read it.</summary>
    Task<long?> FindSizeAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes a file if it exists, and what an interrupted write has left of it.</summary>
    Task DeleteAsync(string name, CancellationToken cancellationToken);
}
