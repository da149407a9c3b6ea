using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Infrastructure.Tests.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Backups;

public sealed class S3FolderTests : FolderTests
{
    private static readonly TargetSecrets Secrets = new("not-a-real-secret");

    private Process? _server;

    [Fact]
    public async Task Write_WrongSettingsOrADeadServer_SaysWhy()
    {
        var s3 = await StartAsync();

        Assert.Contains("private CA", await FailureAsync(Open(s3 with { Authorities = "" })), StringComparison.Ordinal);
        Assert.Contains("bucket does not exist", await FailureAsync(Open(s3 with { Bucket = "other" })), StringComparison.Ordinal);
        Assert.Contains("signature", await FailureAsync(Folders().Open(new("far") { S3 = s3 }, new("wrong"))), StringComparison.Ordinal);
        Assert.Contains(
            "LocalPackageServers",
            await FailureAsync(Folders(allowsLoopback: false).Open(new("far") { S3 = s3 }, Secrets)),
            StringComparison.Ordinal
        );
        _server!.Kill();
        await _server.WaitForExitAsync(Stop);
        Assert.Contains("refused", await FailureAsync(Open(s3)), StringComparison.Ordinal);
    }

    // Amazon demands this for buckets with Object Lock. MinIO does not, but it verifies the digest in the other tests.
    [Fact]
    public async Task Write_ServerDemandsADigestOfEachPart_Succeeds()
    {
        await using var server = await WebhookReceiver.StartAsync(Stop);
        server.Answer = context =>
        {
            context.Response.Headers.ETag = "\"1\"";
            var answer =
                context.Request.Method != "PUT" ? WebhookReceiver.Says(200, "<Result><UploadId>1</UploadId></Result>")
                : context.Request.Headers.ContentMD5 == "kAFQmDzST7DWlj99KOF/cg==" ? WebhookReceiver.Says(200)
                : WebhookReceiver.Says(400, "<Error><Code>InvalidRequest</Code><Message>Content-MD5 is required</Message></Error>");
            return answer(context);
        };
        using var folder = Open(new($"http://{server.Name}", "backups", "panel"));

        await folder.WriteAsync("a.gpg", new MemoryStream("abc"u8.ToArray()), Stop);

        var part = Assert.Single(server.Posts, p => p.Body == "abc");
        Assert.DoesNotContain(part.Headers.Keys, h => h.Contains("checksum", StringComparison.OrdinalIgnoreCase));
    }

    [Theory]
    [InlineData("SecondLevelDomainForbidden")]
    [InlineData("PathStyleDomainForbidden")]
    public async Task AnyRequest_ServerRefusesPathStyle_NamesTheSetting(string code)
    {
        await using var server = await WebhookReceiver.StartAsync(Stop);
        server.Answer = WebhookReceiver.Says(403, $"<Error><Code>{code}</Code><Message>Forbidden</Message></Error>");
        using var folder = Open(new($"http://{server.Name}", "backups", "panel"));
        Func<Task>[] requests =
        [
            () => folder.WriteAsync("a.gpg", Stream.Null, Stop),
            () => folder.OpenAsync("a.gpg", Stop),
            () => folder.DeleteAsync("a.gpg", Stop),
        ];

        foreach (var request in requests)
        {
            Assert.Matches("Path style.*pathStyle", (await Assert.ThrowsAsync<ConflictException>(request)).Message);
        }
    }

    public override void Dispose()
    {
        _server?.Kill();
        _server?.WaitForExit();
        _server?.Dispose();
        base.Dispose();
    }

    protected override async Task<IBackupFolder> OpenAsync() => Open(await StartAsync());

    protected override IEnumerable<string> Leftovers() =>
        Directory
            .GetFiles($"{Work}/data/backups", "*", SearchOption.AllDirectories)
            .Concat(Directory.GetFiles($"{Work}/data/.minio.sys/multipart", "*", SearchOption.AllDirectories));

    private static string Program([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(here, "../../../../artifacts/minio/bin/minio"));

    private IBackupFolder Open(S3Settings s3) => Folders().Open(new("far") { S3 = s3 }, Secrets);

    private async Task<S3Settings> StartAsync()
    {
        Assert.SkipUnless(File.Exists(Program()), "needs MinIO: run tests/minio/unpack");
        Directory.CreateDirectory($"{Work}/data/backups");
        Command.Run(
            "openssl",
            [
                .. "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes".Split(' '),
                .. "-subj /CN=minio -addext subjectAltName=IP:127.0.0.1".Split(' '),
                .. new[] { "-keyout", $"{Work}/private.key", "-out", $"{Work}/public.crt" },
            ]
        );
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        var address = $"{probe.LocalEndpoint}";
        probe.Stop();
        _server = Process.Start(
            new ProcessStartInfo(Program(), ["server", "--quiet", "--certs-dir", Work, "--address", address, $"{Work}/data"])
            {
                Environment =
                {
                    ["MINIO_ROOT_USER"] = "panel",
                    ["MINIO_ROOT_PASSWORD"] = Secrets.Password,
                    ["MINIO_UPDATE"] = "off",
                    ["MINIO_BROWSER"] = "off",
                    ["HOME"] = Work,
                },
            }
        );
        var s3 = new S3Settings($"https://{address}", "backups", "panel")
        {
            Prefix = "site/a",
            Authorities = await File.ReadAllTextAsync($"{Work}/public.crt", Stop),
        };
        using var folder = Open(s3);
        await Eventually.TrueAsync(() => Record.ExceptionAsync(() => folder.DeleteAsync("none", Stop)).AsTask().Result is null);
        return s3;
    }
}
