using System.Security.Cryptography;

namespace ClusterPanel.Builder.Sources;

/// <summary>Keeps files under their SHA-256. Only a verified file gets that name, and it is verified again before each use.</summary>
internal sealed class Cache(string folder, Downloader downloader)
{
    public string PathOf(string sha256) => Path.Combine(Directory.CreateDirectory(folder).FullName, sha256);

    public static bool IsSha256(string? text) => text is { Length: 64 } && text.All(char.IsAsciiHexDigitLower);

    /// <summary>The SHA-256 of a file, or null if it does not exist.</summary>
    public static async Task<string?> HashAsync(string path, CancellationToken cancellationToken)
    {
        if (!File.Exists(path))
        {
            return null;
        }

        await using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, 64 << 10);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancellationToken));
    }

    /// <summary>Keeps a file that has no published checksum, and returns its SHA-256.</summary>
    public async Task<string> AddAsync(byte[] content, CancellationToken cancellationToken)
    {
        var sha256 = Convert.ToHexStringLower(SHA256.HashData(content));
        await KeepAsync(sha256, part => File.WriteAllBytesAsync(part, content, cancellationToken), cancellationToken);
        return sha256;
    }

    /// <summary>Downloads a file unless the cache has it, and returns its path.</summary>
    public Task<string> FetchAsync(string name, Uri address, string sha256, long limit, CancellationToken cancellationToken)
    {
        return KeepAsync(sha256, DownloadAsync, cancellationToken);

        async Task DownloadAsync(string part)
        {
            bool isResumed,
                isPage;
            await using (var content = File.Open(part, FileMode.OpenOrCreate))
            {
                isResumed = content.Length > 0;
                await downloader.CompleteAsync(name, address, content, limit, cancellationToken);
                content.Position = 0;
                isPage = content.ReadByte() == '<';
            }

            var actual = await HashAsync(part, cancellationToken);
            if (actual == sha256)
            {
                return;
            }

            File.Delete(part);
            if (!isResumed)
            {
                throw isPage
                    ? Downloader.WebPage(name, address)
                    : new SourceException(BuilderMessages.ChecksumWrong(name, Mirrors.NameOf(address), actual, sha256), passes: false);
            }

            // The beginning was from an earlier build, and perhaps from another source.
            await DownloadAsync(part);
        }
    }

    private async Task<string> KeepAsync(string sha256, Func<string, Task> write, CancellationToken cancellationToken)
    {
        var path = PathOf(sha256);
        using var held = await FileLock.TakeAsync(path, cancellationToken);
        if (await HashAsync(path, cancellationToken) == sha256)
        {
            return path;
        }

        // An earlier build can have ended after the last byte.
        var part = $"{path}.part";
        if (await HashAsync(part, cancellationToken) != sha256)
        {
            await write(part);
        }

        File.Move(part, path, overwrite: true);
        return path;
    }
}
