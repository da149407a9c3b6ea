using System.Formats.Tar;
using System.IO.Compression;
using System.Text;

namespace ClusterPanel.Builder.Archives;

/// <summary>Writes a tar archive whose bytes depend only on its files.</summary>
internal sealed class Archive : IAsyncDisposable
{
    public const UnixFileMode Text = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    public const UnixFileMode Program = Text | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    // Older versions of tar warn about 1970.
    private static readonly DateTimeOffset Time = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TarWriter _tar;
    private readonly CancellationToken _cancellationToken;

    public Archive(Stream output, bool compress, CancellationToken cancellationToken)
    {
        // Higher levels take much longer, and images are compressed already.
        var options = new ZLibCompressionOptions { CompressionLevel = 2 };
        _tar = new(compress ? new GZipStream(output, options, leaveOpen: true) : output, leaveOpen: !compress);
        _cancellationToken = cancellationToken;
    }

    public Task AddAsync(string name, Stream content, UnixFileMode mode = Text)
    {
        content.Position = 0;
        return _tar.WriteEntryAsync(
            new GnuTarEntry(TarEntryType.RegularFile, name)
            {
                DataStream = content,
                Mode = mode,
                ModificationTime = Time,
            },
            _cancellationToken
        );
    }

    public Task AddTextAsync(string name, string text) => AddAsync(name, new MemoryStream(Encoding.UTF8.GetBytes(text)));

    public async Task AddFileAsync(string name, string path, UnixFileMode mode = Text)
    {
        await using var file = File.OpenRead(path);
        await AddAsync(name, file, mode);
    }

    public ValueTask DisposeAsync() => _tar.DisposeAsync();
}
