using System.Diagnostics.CodeAnalysis;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Security.Cryptography;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Backups;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>
/// A folder in a bucket. It uses only what compatible servers have too: no checksums but MD5, no signed chunks and no bulk deletion.
/// </summary>
internal sealed class S3Folder(S3Settings settings, TargetSecrets secrets, SourceClient source) : IBackupFolder
{
    // The least that S3 allows.
    private const int PartSize = 5 << 20;

    // A key that may not list the bucket gets AccessDenied for a missing file. The last two are for an archived and an empty one.
    private static readonly string[] Unreadable = ["NoSuchKey", "NoSuchBucket", "AccessDenied", "InvalidObjectState", "InvalidRange"];

    private readonly AmazonS3Client _client = new(
        new BasicAWSCredentials(settings.AccessKey, secrets.Password),
        new AmazonS3Config
        {
            ServiceURL = settings.Endpoint,
            AuthenticationRegion = settings.Region,
            ForcePathStyle = settings.PathStyle,
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            MaxErrorRetry = 2,
            HttpClientFactory = new GuardedClients(source),
        }
    );

    public async Task WriteAsync(string name, Stream content, CancellationToken cancellationToken)
    {
        var (bucket, key, buffer) = (settings.Bucket, KeyOf(name), new byte[PartSize]);
        var upload = (await ExplainAsync(_client.InitiateMultipartUploadAsync(bucket, key, cancellationToken))).UploadId;
        try
        {
            var complete = new CompleteMultipartUploadRequest
            {
                BucketName = bucket,
                Key = key,
                UploadId = upload,
                PartETags = [],
            };
            while (await content.ReadAtLeastAsync(buffer, PartSize, throwOnEndOfStream: false, cancellationToken) is > 0 and var count)
            {
                var part = new UploadPartRequest
                {
                    BucketName = bucket,
                    Key = key,
                    UploadId = upload,
                    PartNumber = complete.PartETags.Count + 1,
                    InputStream = new MemoryStream(buffer, 0, count),
                    MD5Digest = Digest(buffer.AsSpan(0, count)),
                    UseChunkEncoding = false,
                };
                complete.PartETags.Add(new(complete.PartETags.Count + 1, (await _client.UploadPartAsync(part, cancellationToken)).ETag));
            }

            await _client.CompleteMultipartUploadAsync(complete, cancellationToken);
        }
        catch
        {
            await Remains.RemoveAsync(token => _client.AbortMultipartUploadAsync(bucket, key, upload, token));
            throw;
        }
    }

    public async Task<Stream> OpenAsync(string name, CancellationToken cancellationToken) =>
        (await ExplainAsync(_client.GetObjectAsync(settings.Bucket, KeyOf(name), cancellationToken))).ResponseStream;

    // Asks for one byte, because the response to HEAD has no error code that tells a missing file from a wrong secret key.
    public async Task<long?> FindSizeAsync(string name, CancellationToken cancellationToken)
    {
        var request = new GetObjectRequest
        {
            BucketName = settings.Bucket,
            Key = KeyOf(name),
            ByteRange = new(0, 0),
        };
        try
        {
            using var response = await ExplainAsync(_client.GetObjectAsync(request, cancellationToken));
            return ContentRangeHeaderValue.TryParse(response.ContentRange, out var range) ? range.Length : response.ContentLength;
        }
        catch (AmazonS3Exception e) when (Unreadable.Contains(e.ErrorCode))
        {
            return null;
        }
    }

    public async Task DeleteAsync(string name, CancellationToken cancellationToken)
    {
        var key = KeyOf(name);
        await ExplainAsync(_client.DeleteObjectAsync(settings.Bucket, key, cancellationToken));

        // Aborting incomplete uploads needs a right that the key may lack.
        await Remains.RemoveAsync(async token =>
        {
            var uploads = (await _client.ListMultipartUploadsAsync(settings.Bucket, key, token)).MultipartUploads ?? [];
            foreach (var upload in uploads.Where(u => u.Key == key))
            {
                await _client.AbortMultipartUploadAsync(settings.Bucket, key, upload.UploadId, token);
            }
        });
    }

    public void Dispose()
    {
        _client.Dispose();
        source.Dispose();
    }

    [SuppressMessage("Security", "CA5351", Justification = "Buckets with Object Lock demand it. The signature protects the content.")]
    private static string Digest(ReadOnlySpan<byte> part) => Convert.ToBase64String(MD5.HashData(part));

    // Aliyun OSS and Tencent COS refuse path-style requests with these error codes.
    private static async Task<T> ExplainAsync<T>(Task<T> request)
    {
        try
        {
            return await request;
        }
        catch (AmazonS3Exception e) when (e.ErrorCode is "SecondLevelDomainForbidden" or "PathStyleDomainForbidden")
        {
            throw new ConflictException(TargetMessages.PathStyleRefused, e);
        }
    }

    private string KeyOf(string name) => settings.Prefix == "" ? name : $"{settings.Prefix}/{name}";

    private sealed class GuardedClients(SourceClient source) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) =>
            new(new Guarded(source)) { Timeout = Timeout.InfiniteTimeSpan };

        public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

        public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;
    }

    private sealed class Guarded(SourceClient source) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            // A request can only be sent once.
            var copy = new HttpRequestMessage(request.Method, request.RequestUri) { Content = request.Content };
            foreach (var (name, values) in request.Headers.NonValidated)
            {
                copy.Headers.TryAddWithoutValidation(name, values);
            }

            try
            {
                return await source.SendAsync(copy, cancellationToken);
            }
            catch (SourceException e)
            {
                // The message of this exception advises on downloads of packages, so a backup needs its own.
                var (server, cause) = (request.RequestUri!.Authority, e.GetBaseException().Message.TrimEnd('.'));
                throw e switch
                {
                    { IsBlocked: true } => new ConflictException(TargetMessages.AddressLocal(server)),
                    { InnerException.InnerException: AuthenticationException } => new ConflictException(TargetMessages.TlsFailed(cause)),
                    { InnerException: HttpRequestException passing } => passing,
                    _ => new ConflictException(TargetMessages.Silent(server)),
                };
            }
        }
    }
}
