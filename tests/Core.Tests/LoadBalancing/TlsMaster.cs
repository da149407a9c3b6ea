using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace ClusterPanel.Core.Tests.LoadBalancing;

/// <summary>Responds to every request over TLS, on a loopback address, with a given certificate.</summary>
internal sealed class TlsMaster : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TcpListener _listener;
    private readonly X509Certificate2 _certificate;
    private readonly bool _keepsOpen;
    private readonly Task _task;

    public TlsMaster(string address, int port, X509Certificate2 certificate, bool keepsOpen = false)
    {
        _certificate = certificate;
        _keepsOpen = keepsOpen;
        _listener = new TcpListener(IPAddress.Parse(address), port);
        _listener.Start();
        _task = AcceptAsync();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>How many connections it has accepted.</summary>
    public int Connections { get; private set; }

    /// <summary>The status of its responses.</summary>
    public string Status { get; set; } = "200 OK";

    /// <summary>What it waits for before it responds.</summary>
    public Task Pause { get; set; } = Task.CompletedTask;

    /// <summary>The versions of TLS that it accepts. By default, those of this machine.</summary>
    public SslProtocols Versions { get; init; }

    /// <summary>A new certificate authority. With an issuer, it is an intermediate one.</summary>
    public static X509Certificate2 Authority(X509Certificate2? issuer = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(issuer is null ? "CN=kubernetes" : "CN=intermediate", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        if (issuer is null)
        {
            return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        }

        using var certificate = request.Create(issuer, issuer.NotBefore, issuer.NotAfter, [1]);
        return certificate.CopyWithPrivateKey(key);
    }

    /// <summary>A server's certificate for an address, which is valid for so many more minutes.</summary>
    public static X509Certificate2 Certificate(X509Certificate2 authority, string address, int minutes = 60)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=kube-apiserver", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(address));
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.Create(
            authority,
            DateTimeOffset.UtcNow.AddHours(-1),
            DateTimeOffset.UtcNow.AddMinutes(minutes),
            [1, 2, 3]
        );
        return certificate.CopyWithPrivateKey(key);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _listener.Dispose();
        await _task;
        _certificate.Dispose();
        _stop.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync(_stop.Token);
                Connections++;
                await AnswerAsync(client);
            }
        }
        catch (Exception e) when (e is OperationCanceledException or InvalidOperationException or SocketException)
        {
            // The test has ended.
        }
    }

    private async Task AnswerAsync(TcpClient client)
    {
        try
        {
            await using var tls = new SslStream(client.GetStream());
            var options = new SslServerAuthenticationOptions { ServerCertificate = _certificate, EnabledSslProtocols = Versions };
            await tls.AuthenticateAsServerAsync(options, _stop.Token);
            var close = _keepsOpen ? "" : "Connection: close\r\n";
            while (await tls.ReadAtLeastAsync(new byte[1024], 1, throwOnEndOfStream: false, _stop.Token) > 0)
            {
                await Pause.WaitAsync(_stop.Token);
                await tls.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {Status}\r\nContent-Length: 2\r\n{close}\r\nok"), _stop.Token);
                if (!_keepsOpen)
                {
                    return;
                }
            }
        }
        catch (Exception e) when (e is IOException or AuthenticationException)
        {
            // The client rejected the certificate.
        }
    }
}
