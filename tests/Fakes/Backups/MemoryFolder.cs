using System.Collections.Concurrent;
using ClusterPanel.Core.Backups;

namespace ClusterPanel.Tests.Fakes;

/// <summary>All targets of backups in one.</summary>
public sealed class MemoryFolder : IBackupFolders, IBackupFolder
{
    public const string HostKey = "SHA256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

    public ConcurrentDictionary<string, byte[]> Files { get; } = new();

    /// <summary>Runs before each write and deletion. It can throw or hang.</summary>
    public Func<Task> OnChange { get; set; } = () => Task.CompletedTask;

    public IBackupFolder Open(BackupTarget target, TargetSecrets secrets) => this;

    public Task<string> ReadHostKeyAsync(string host, int port, CancellationToken cancellationToken) => Task.FromResult(HostKey);

    public async Task WriteAsync(string name, Stream content, CancellationToken cancellationToken)
    {
        await OnChange();
        using var file = new MemoryStream();
        await content.CopyToAsync(file, cancellationToken);
        Files[name] = file.ToArray();
    }

    public Task<Stream> OpenAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult<Stream>(new MemoryStream(Files.GetValueOrDefault(name) ?? throw new FileNotFoundException("No such file")));

    public Task<long?> FindSizeAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult(Files.GetValueOrDefault(name)?.LongLength);

    public async Task DeleteAsync(string name, CancellationToken cancellationToken)
    {
        await OnChange();
        Files.TryRemove(name, out _);
    }

    public void Dispose() { }
}
