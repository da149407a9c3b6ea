using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Security.Cryptography;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Packages;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Packages.Sources;

/// <summary>Downloads one package or the rest of it, verifies its checksum, and registers it.</summary>
internal sealed class PackageDownload(
    IncomingFolder folder,
    SourceClient source,
    PackageIntake intake,
    IAuditStore audit,
    TimeProvider time,
    ILogger<PackageDownload> logger
)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromMinutes(10);

    /// <summary>Timeout for the checksum. Tests shorten it.</summary>
    public TimeSpan ChecksumLimit { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Downloads a package and registers it. Stops after ten minutes without a byte, and the package shows the reason.</summary>
    public async Task RunAsync(Guid id, CancellationToken cancellationToken)
    {
        var (pause, received, since) = (FirstPause, 0L, time.GetTimestamp());
        while (folder.FindState(id) is { } state)
        {
            try
            {
                var address = folder.AddressOf(state);
                if (!state.Package.IsWhole)
                {
                    await FetchAsync(state, address, cancellationToken);
                    state = folder.FindState(id) ?? throw new KeyNotFoundException();
                }

                var sha256 = state.Package.Sha256 ?? await FindChecksumAsync(state.Package, address, cancellationToken);
                var package = await intake.AcceptAsync(state.Package, sha256, cancellationToken);
                Log.Registered(logger, package.FileName, package.Manifest.Version.ToString());
                return;
            }
            catch (KeyNotFoundException)
            {
                // The transfer was deleted meanwhile.
                return;
            }
            catch (Exception e)
                when (e is SourceException or ConflictException or InvalidInputException or IOException or HttpRequestException)
            {
                var now = folder.Find(id);
                if (now is null or { IsStopped: true })
                {
                    await ReportAsync(state.Package, e.Reason);
                    return;
                }

                if (now.Received > received)
                {
                    (pause, received, since) = (FirstPause, now.Received, time.GetTimestamp());
                }

                // Before the first byte, the URL is most likely wrong, so the error is reported at once.
                var reason = e is IOException or HttpRequestException
                    ? PackageFileMessages.ConnectionLost(new Uri(now.Address!).Host, e.Message.TrimEnd('.'))
                    : e.Reason;
                if (
                    now.Received == 0
                    || e is SourceException { Passes: false } or InvalidInputException
                    || time.GetElapsedTime(since) > GiveUpAfter
                )
                {
                    folder.Stop(now, now.Received == 0 ? reason : PackageFileMessages.PartKept(reason), keepContent: true);
                    await ReportAsync(now, reason);
                    return;
                }

                folder.Change(id, s => s with { Package = s.Package with { Problem = PackageFileMessages.Retrying(reason) } });
            }

            await Task.Delay(pause, time, cancellationToken);
            pause = pause * 2 > MaxPause ? MaxPause : pause * 2;
        }
    }

    private async Task FetchAsync(IncomingState state, Uri address, CancellationToken cancellationToken)
    {
        var package = state.Package;
        using var response = await source.GetAsync(address, package.Received, state.Tag, cancellationToken);
        var isRest =
            response.StatusCode == HttpStatusCode.PartialContent && response.Content.Headers.ContentRange?.From == package.Received;
        if (!isRest && response.StatusCode != HttpStatusCode.OK)
        {
            // The server sent a part that was not requested, or its file has become shorter. The next attempt requests all of it.
            if (response.StatusCode is HttpStatusCode.PartialContent or HttpStatusCode.RequestedRangeNotSatisfiable && package.Received > 0)
            {
                folder.Change(package.Id, s => s with { Tag = null });
                throw new SourceException(PackageFileMessages.FileChanged(address.Host), passes: true);
            }

            throw new SourceException(
                PackageFileMessages.DownloadRefused(address.Host, (int)response.StatusCode, response.ReasonPhrase, package.Address),
                passes: response.StatusCode
                    is HttpStatusCode.TooManyRequests
                        or HttpStatusCode.RequestTimeout
                        or >= HttpStatusCode.InternalServerError
            );
        }

        var size = isRest ? response.Content.Headers.ContentRange!.Length : response.Content.Headers.ContentLength;
        var from = isRest ? package.Received : 0;
        if (size > IncomingPackageService.LargestPackage)
        {
            throw new SourceException(
                PackageFileMessages.DownloadTooLarge(address.Host, size, IncomingPackageService.LargestPackage),
                passes: false
            );
        }

        // A weak tag can stand for several contents.
        var tag = response.Headers.ETag is { IsWeak: false } strong ? strong.Tag : response.Content.Headers.LastModified?.ToString("r");
        folder.Change(package.Id, s => s with { Package = s.Package with { Size = size, Problem = null }, Tag = tag });
        await using var content = await response.Content.ReadAsStreamAsync(cancellationToken);
        var after = await folder.AppendAsync(package.Id, from, content, cancellationToken);
        if (size is { } total && after.Received < total)
        {
            throw new IOException(PackageFileMessages.PartReceived(after.Received, total).English);
        }

        folder.Change(package.Id, s => s with { Package = s.Package with { Size = after.Received } });
    }

    // The server's own checksum: a .sha256 file next to the package, or the MD5 in URLs of Sealos. It reveals damage in transit.
    private async Task<string?> FindChecksumAsync(IncomingPackage package, Uri address, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ChecksumLimit);
        try
        {
            using var response = await source.GetAsync(
                new UriBuilder(address) { Path = address.AbsolutePath + ".sha256" }.Uri,
                0,
                null,
                timeout.Token
            );
            if (
                response.StatusCode == HttpStatusCode.OK
                && await ChecksumFile.ReadAsync(response.Content, package.FileName, timeout.Token) is { } sha256
            )
            {
                return sha256;
            }
        }
        catch (SourceException e) when (!e.Passes)
        {
            // A server without checksum files may redirect to any address.
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException(PackageFileMessages.NoChecksum(ChecksumLimit.TotalSeconds).English, e);
        }

        if (
            PackageAddress.Parse(address.AbsoluteUri, "address").Md5 is { } md5
            && await Md5Async(folder.PathOf(package), cancellationToken) is var actual
            && actual != md5
        )
        {
            var reason = PackageFileMessages.Md5Wrong(package.FileName, actual, md5);
            folder.Stop(package, reason, keepContent: false);
            throw new InvalidInputException("address", reason);
        }

        return null;
    }

    [SuppressMessage(
        "Security",
        "CA5351",
        Justification = "URLs of Sealos have no other checksum. It reveals damage and authenticates nothing."
    )]
    private static async Task<string> Md5Async(string path, CancellationToken cancellationToken)
    {
        await using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(await MD5.HashDataAsync(file, cancellationToken));
    }

    private async Task ReportAsync(IncomingPackage package, Message reason)
    {
        Log.NotFetched(logger, package.Address, reason.English);
        await audit.AddAsync(
            package.By.Failed("package.fetch", $"package {package.FileName} from {package.Address}", reason),
            CancellationToken.None
        );
    }
}
