using System.Net;
using ClusterPanel.Core.Builds;

namespace ClusterPanel.Builder.Sources;

/// <summary>Downloads from servers and folders. It resumes after a cut connection, and waits when a server asks for that.</summary>
internal sealed class Downloader(SignedInClient client, TimeProvider time, Action<Transfer> report)
{
    /// <summary>The most bytes of a file that is read into memory.</summary>
    public const int LongestText = 16 << 20;

    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan UsualWait = TimeSpan.FromSeconds(30);

    /// <summary>How often a download can fail without progress.</summary>
    public int Tries { get; init; } = 6;

    /// <summary>How long a server can send nothing.</summary>
    public TimeSpan Silence { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Downloads a small file that has no checksum.</summary>
    public async Task<byte[]> ReadAsync(string name, Uri address, CancellationToken cancellationToken)
    {
        using var content = new MemoryStream();
        var tries = 0;
        await RetryAsync(
            name,
            content,
            () =>
            {
                // Nothing would reveal that the file has changed between two parts.
                content.SetLength(0);

                // Only a retry reports its progress, to replace the report of the problem before it.
                return ReceiveAsync(name, address, content, LongestText, tries++ > 0 ? report : null, cancellationToken);
            },
            cancellationToken
        );
        var bytes = content.ToArray();
        return bytes.AsSpan().TrimStart(" \t\r\n"u8) is [(byte)'<', ..] ? throw WebPage(name, address) : bytes;
    }

    /// <summary>Appends to <paramref name="content"/> what it lacks of a file.</summary>
    public Task CompleteAsync(string name, Uri address, Stream content, long limit, CancellationToken cancellationToken) =>
        RetryAsync(name, content, () => ReceiveAsync(name, address, content, limit, report, cancellationToken), cancellationToken);

    public static SourceException WebPage(string name, Uri address) =>
        new(BuilderMessages.WebPageSent(Mirrors.NameOf(address), name), passes: false);

    private async Task RetryAsync(string name, Stream content, Func<Task> receive, CancellationToken cancellationToken)
    {
        var (failures, max) = (0, content.Length);
        while (true)
        {
            try
            {
                await receive();
                return;
            }
            catch (SourceException e) when (e.Passes && Tries > 1)
            {
                (failures, max) = content.Length > max ? (1, content.Length) : (failures + 1, max);
                var pause = e.RetryAfter > TimeSpan.Zero ? e.RetryAfter.Value : TimeSpan.FromSeconds(1 << (failures - 1));
                if (failures == Tries || pause > LongestWait)
                {
                    throw new SourceException(BuilderMessages.DownloadGivenUp(e.Reason), passes: false, e);
                }

                report(new(name, content.Length, null, 0, BuilderMessages.DownloadRetried(e.Reason, pause.TotalSeconds)));
                await Task.Delay(pause, time, cancellationToken);
            }
        }
    }

    private async Task ReceiveAsync(
        string name,
        Uri address,
        Stream content,
        long limit,
        Action<Transfer>? show,
        CancellationToken cancellationToken
    )
    {
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var (server, start) = (Mirrors.NameOf(address), time.GetTimestamp());
        using var response = address.IsFile
            ? Open(address)
            : await FromServerAsync(() => client.GetAsync(address, content.Length, silence.Token));
        var refusal = (int)response.StatusCode is 400 or 401 or 403
            ? await FromServerAsync(() => RegistryError.ReadAsync(response.Content, silence.Token))
            : null;
        var from = content.Position = Accept(name, address, response, content, refusal);
        var size = from + response.Content.Headers.ContentLength;
        await using var body = await response.Content.ReadAsStreamAsync(cancellationToken);
        var buffer = new byte[64 << 10];
        while (await FromServerAsync(() => body.ReadAsync(buffer, silence.Token).AsTask()) is > 0 and var count)
        {
            if (content.Position + count > limit)
            {
                throw new SourceException(BuilderMessages.DownloadTooLarge(server, limit, name), passes: false);
            }

            await content.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
            Show(size);
        }

        if (size is null)
        {
            Show(content.Position);
        }

        void Show(long? all) =>
            show?.Invoke(
                new(name, content.Position, all, (content.Position - from) / Math.Max(0.001, time.GetElapsedTime(start).TotalSeconds))
            );

        // Errors of the own disk are not among these.
        async Task<T> FromServerAsync<T>(Func<Task<T>> read)
        {
            try
            {
                silence.CancelAfter(Silence);
                return await read();
            }
            catch (Exception e) when (e is IOException or HttpRequestException or OperationCanceledException)
            {
                cancellationToken.ThrowIfCancellationRequested();
                throw new SourceException(BuilderMessages.DownloadStalled(server, name), passes: true, e);
            }
        }
    }

    // Returns where the response's content belongs.
    private long Accept(string name, Uri address, HttpResponseMessage response, Stream content, string? refusal)
    {
        var (server, code) = (Mirrors.NameOf(address), (int)response.StatusCode);
        switch (code)
        {
            case 206 when response.Content.Headers.ContentRange?.From == content.Length:
                return content.Length;
            case 200:
                content.SetLength(0);
                return 0;
            case 206 or 416:
                content.SetLength(0);
                throw new SourceException(BuilderMessages.RangeRefused(server, name), passes: true);
            case 429:
                var wait = response.Headers.RetryAfter;
                throw new SourceException(BuilderMessages.TooManyRequests(server), passes: true)
                {
                    RetryAfter = wait?.Delta ?? wait?.Date - time.GetUtcNow() ?? UsualWait,
                };
            case 408 or >= 500:
                throw new SourceException(BuilderMessages.ServerFailed(server, name, code), passes: true);
            case 404:
                throw new SourceException(BuilderMessages.FileNotFound(name, address), passes: false) { IsMissing = true };
            case var _ when refusal is not null:
                throw new SourceException(BuilderMessages.DownloadRefusedBecause(server, name, code, refusal), passes: false);
            default:
                throw new SourceException(BuilderMessages.DownloadRefused(server, name, code), passes: false);
        }
    }

    // wget and curl keep a URL's query in the name of its file.
    private static HttpResponseMessage Open(Uri file)
    {
        var path = file.LocalPath + file.Query;
        return File.Exists(path) ? new() { Content = new StreamContent(File.OpenRead(path)) } : new(HttpStatusCode.NotFound);
    }
}
