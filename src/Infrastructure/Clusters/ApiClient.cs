using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Pki;
using k8s;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Creates clients of a cluster's API. The API server's own name is verified.</summary>
internal static class ApiClient
{
    // SSH.NET blocks a thread of the pool for every connection to a forwarded port. A hundred clusters would leave none for the panel.
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Creates a client that connects to a forwarded local port and authenticates as the cluster's administrator.</summary>
    /// <remarks>The library must not load the kubeconfig: it would run programs and open files that the kubeconfig names.</remarks>
    public static Kubernetes Create(AdminKubeconfig kubeconfig, string serverName, int serverPort, int localPort)
    {
        var authorities = new X509Certificate2Collection();
        authorities.ImportFromPem(kubeconfig.Authority);

        // Given only a certificate, the platform would search the system's CAs for its chain in every handshake.
        var chain = new X509Certificate2Collection(authorities);
        chain.ImportFromPem(kubeconfig.Client.Certificate);
        var administrator = SslStreamCertificateContext.Create(
            X509Certificate2.CreateFromPem(kubeconfig.Client.Certificate, kubeconfig.Client.Key),
            chain,
            offline: true
        );

        // With a private CA, the library's own check accepts any name. The platform's check also compares the name in the address,
        // but it applies only if the library has no CA.
        var configuration = new KubernetesClientConfiguration
        {
            Host = Address(serverName, serverPort),
            FirstMessageHandlerSetup = handler =>
            {
                handler.SslOptions.CertificateChainPolicy = CertificatePolicy.For(authorities);
                handler.SslOptions.ClientCertificateContext = administrator;

                // All clusters have the same server name, by which the platform would find a session to resume.
                handler.SslOptions.AllowTlsResume = false;
                handler.UseProxy = false;
                handler.PooledConnectionIdleTimeout = IdleTimeout;
                handler.ConnectCallback = (_, cancellationToken) => ConnectAsync(localPort, cancellationToken);
            },
        };
        return new Kubernetes(configuration, new BoundedAnswers());
    }

    /// <summary>Creates a client whose requests a handler sends.</summary>
    public static Kubernetes Create(string serverName, int serverPort, DelegatingHandler requests) =>
        new(new KubernetesClientConfiguration { Host = Address(serverName, serverPort) }, new BoundedAnswers(), requests);

    private static string Address(string serverName, int serverPort) =>
        string.Create(CultureInfo.InvariantCulture, $"https://{serverName}:{serverPort}");

    private static async ValueTask<Stream> ConnectAsync(int localPort, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(new IPEndPoint(IPAddress.Loopback, localPort), cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
