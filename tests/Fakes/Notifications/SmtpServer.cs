using System.Diagnostics;
using System.Net;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Debian's aiosmtpd on loopback. It refuses mail for <c>gone@</c> or with the word SPAM, and defers <c>later@</c>.</summary>
public sealed class SmtpServer(Process process, string folder, MailSettings settings, string certificate) : IAsyncDisposable
{
    public const string Password = "password-of-the-mailbox";

    public MailSettings Settings => settings;

    public string Certificate => certificate;

    /// <summary>The files of the mails, oldest first.</summary>
    public IReadOnlyList<string> Mails => [.. Directory.GetFiles(folder, "*.eml").Order(StringComparer.Ordinal)];

    public static async Task<SmtpServer> StartAsync(MailSecurity security, CancellationToken stop)
    {
        Assert.SkipUnless(Directory.Exists("/usr/lib/python3/dist-packages/aiosmtpd"), "needs aiosmtpd: apt-get install python3-aiosmtpd");
        var folder = Directory.CreateTempSubdirectory("clusterpanel-smtp-").FullName;
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=mail", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using var signed = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        var pem = signed.ExportCertificatePem();
        await File.WriteAllLinesAsync(Path.Combine(folder, "server.pem"), [pem, key.ExportPkcs8PrivateKeyPem()], stop);
        await File.WriteAllTextAsync(Path.Combine(folder, "password"), Password, stop);
        var start = new ProcessStartInfo("/usr/bin/python3", [Script(), folder, $"{security}"]);
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        var process = Process.Start(start)!;
        var port = await process.StandardOutput.ReadLineAsync(stop)
            ?? throw new IOException(await process.StandardError.ReadToEndAsync(stop));
        return new(
            process,
            folder,
            new("127.0.0.1", int.Parse(port, null), security, "panel", "panel@example.org", ["ops@example.org"]),
            pem
        );
    }

    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private static string Script([CallerFilePath] string file = "") => Path.Combine(Path.GetDirectoryName(file)!, "smtp-server.py");
}
