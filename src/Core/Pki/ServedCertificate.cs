using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Pki;

/// <summary>Reads the certificate that a component on a host presents.</summary>
internal static class ServedCertificate
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Prints the certificate on the host itself, if its SSH server forbids forwarding. Prints nothing if the port does not use TLS.
    /// </summary>
    public static string Script { get; } = ShellScript.Text("served-certificate");

    /// <summary>The standard input of <see cref="Script"/>.</summary>
    public static byte[] Input(string address, int port, string name) =>
        Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{address}:{port} {name}\n"));

    /// <summary>Parses the output of <see cref="Script"/>.</summary>
    /// <exception cref="HostAnswerException">The output is not a certificate.</exception>
    public static X509Certificate2? Parse(string hostName, CommandResult result) =>
        HostAnswer.Read(hostName, PkiMessages.ServedCertificate, result.Output, text =>
            text.Length == 0 ? null : X509Certificate2.CreateFromPem(text)
        );

    /// <summary>
    /// The certificate, or null if the port does not use TLS. It is not verified, and nothing is sent over the connection.
    /// </summary>
    /// <param name="forward">The forwarded port.</param>
    /// <param name="name">The server name in the request (SNI).</param>
    /// <param name="time">Measures the time limit.</param>
    public static async Task<X509Certificate2?> ReadAsync(
        IPortForward forward,
        string name,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        X509Certificate2? presented = null;
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(IPAddress.Loopback, forward.LocalPort, cancellation.Token);
            await using var tls = new SslStream(client.GetStream());
            await tls.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = name,
                    CertificateChainPolicy = CertificatePolicy.For([]),
                    RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                    {
                        presented = certificate is null ? null : X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());

                        // The connection has served its purpose.
                        return false;
                    },
                },
                cancellation.Token
            );
        }
        catch (Exception e)
            when (e is AuthenticationException or IOException or SocketException
                || (e is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            // Ends every read, because the callback above refuses the certificate. If it was not called, the port does not use TLS.
        }

        return presented;
    }
}
