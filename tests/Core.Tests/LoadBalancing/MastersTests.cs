using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Balancer;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.LoadBalancing;

/// <summary>The program's requests to servers with TLS.</summary>
public sealed class MastersTests : IDisposable
{
    private const string Right = "127.0.0.2",
        Other = "127.0.0.3";
    private const int Long = 30_000;
    private static readonly TimeLimits Patient = new(Long, Long, Long, Long, Long);
    private readonly TempFolder _folder = new();
    private readonly X509Certificate2 _authority = TlsMaster.Authority();

    static MastersTests() =>
        NativeLibrary.SetDllImportResolver(typeof(Masters).Assembly, (name, _, _) => name == "libc" ? 0 : NativeLibrary.Load(PathOf(name)));

    public MastersTests()
    {
        // Each needs those before it, and would look for them only among the machine's.
        string[] libraries = ["libmbedcrypto", "libmbedx509", "libmbedtls"];
        Assert.SkipUnless(
            libraries.All(l => NativeLibrary.TryLoad(PathOf(l), out _)),
            "needs Mbed TLS: run build/balancer before the build"
        );
        _folder.Write("ca.crt", _authority.ExportCertificatePem() + "\n");
    }

    public void Dispose()
    {
        _authority.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Ask_MasterKeepsConnections_UsesOneForAllRequests()
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right), keepsOpen: true);
        var masters = new Masters(Tls(), master.Port, Patient);

        masters.Ask([Right]);
        masters.Ask([Right]);
        masters.Ask([Right]);

        Assert.Equal((200, 1), (masters.Code(Right), master.Connections));
        masters.Ask([]);
    }

    [Fact]
    public async Task Ask_MasterClosesConnections_OpensOneForEachRequest()
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right));
        var masters = new Masters(Tls(), master.Port, Patient);

        masters.Ask([Right]);
        masters.Ask([Right]);

        Assert.Equal((200, 2), (masters.Code(Right), master.Connections));
    }

    // The new one proves that the certificate is still valid.
    [Fact]
    public async Task Ask_ConnectionIsOld_OpensANewOne()
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right), keepsOpen: true);
        var masters = new Masters(Tls(), master.Port, Patient with { Connection = 0 });

        masters.Ask([Right]);
        masters.Ask([Right]);

        Assert.Equal((200, 2), (masters.Code(Right), master.Connections));
        masters.Ask([]);
    }

    [Fact]
    public async Task Ask_CertificateOfAnotherCaOrAddress_DoesNotCount()
    {
        using var another = TlsMaster.Authority();
        await using var otherCa = new TlsMaster(Right, 0, TlsMaster.Certificate(another, Right));
        await using var otherAddress = new TlsMaster(Other, otherCa.Port, TlsMaster.Certificate(_authority, Right));
        var masters = new Masters(Tls(), otherCa.Port, Patient);

        masters.Ask([Right, Other]);

        Assert.Equal((0, 0), (masters.Code(Right), masters.Code(Other)));
    }

    [Theory]
    [InlineData(SslProtocols.Tls12)]
    [InlineData(SslProtocols.Tls13)]
    public async Task Ask_MasterRequiresOneVersionOfTls_Counts(SslProtocols version)
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right)) { Versions = version };
        var masters = new Masters(Tls(), master.Port, Patient);

        masters.Ask([Right]);

        Assert.Equal(200, masters.Code(Right));
    }

    [Fact]
    public async Task Ask_CaIsAnIntermediateOne_CountsWithoutItsRoot()
    {
        using var intermediate = TlsMaster.Authority(issuer: _authority);
        _folder.Write("ca.crt", intermediate.ExportCertificatePem() + "\n");
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(intermediate, Right));
        var masters = new Masters(Tls(), master.Port, Patient);

        masters.Ask([Right]);

        Assert.Equal(200, masters.Code(Right));
    }

    [Fact]
    public async Task Ask_CertificateHasExpired_DoesNotCount()
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right, minutes: -1));
        var masters = new Masters(Tls(), master.Port, Patient);

        masters.Ask([Right]);

        Assert.Equal(0, masters.Code(Right));
    }

    [Fact]
    public async Task Ask_CaIsMissing_DoesNotCount()
    {
        File.Delete(_folder["ca.crt"]);
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right));
        var masters = new Masters(Tls(), master.Port, Patient);

        masters.Ask([Right]);

        Assert.Equal(0, masters.Code(Right));
    }

    // The program ends then, and leaves the work to the script.
    [Fact]
    public void CreateContext_CaIsNotUnderstood_Fails()
    {
        _folder.Write("ca.crt", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");

        Assert.Equal(0, Tls());
    }

    [Fact]
    public async Task Ask_MasterStops_SeesItAtOnce()
    {
        var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right), keepsOpen: true);
        var masters = new Masters(Tls(), master.Port, Patient);
        masters.Ask([Right]);
        masters.Ask([Right]);

        await master.DisposeAsync();
        masters.Rest(Environment.TickCount64 + Long);
        masters.Ask([Right]);

        Assert.Equal(0, masters.Code(Right));
    }

    [Fact]
    public void Ask_MasterIsFrozen_GivesUpAfterTheTimeLimit()
    {
        // The kernel accepts the connection, and nobody responds.
        using var frozen = new TcpListener(IPAddress.Parse(Right), 0);
        frozen.Start();
        var limits = Patient with { Response = 25, Silence = 50 };
        var masters = new Masters(Tls(), ((IPEndPoint)frozen.LocalEndpoint).Port, limits);

        masters.Ask([Right]);

        Assert.Equal(0, masters.Code(Right));
        masters.Ask([]);
    }

    [Fact]
    public async Task Ask_MasterIsSlow_IsBusyAndKeepsTheConnection()
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right), keepsOpen: true);
        // A kernel may acknowledge a request only after 40 ms.
        var masters = new Masters(Tls(), master.Port, Patient with { Response = 200 });
        masters.Ask([Right]);
        var pause = new TaskCompletionSource();
        master.Pause = pause.Task;

        masters.Ask([Right]);

        Assert.Equal((200, true), (masters.Code(Right), masters.IsBusy(Right)));
        pause.SetResult();
        for (var i = 0; i < 1000 && masters.IsBusy(Right); i++)
        {
            masters.Rest(Environment.TickCount64 + 1);
            masters.Ask([Right]);
        }

        Assert.Equal((200, false, 1), (masters.Code(Right), masters.IsBusy(Right), master.Connections));
        masters.Ask([]);
    }

    [Fact]
    public async Task Ask_QuickMasterHesitates_IsOverdueUntilItResponds()
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right), keepsOpen: true);
        var masters = new Masters(Tls(), master.Port, Patient with { Overdue = 1 });
        masters.Ask([Right]);
        var pause = new TaskCompletionSource();
        master.Pause = pause.Task;

        masters.Ask([Right]);

        Assert.Equal((200, true, false), (masters.Code(Right), masters.IsOverdue(Right), masters.IsBusy(Right)));
        pause.SetResult();
        masters.Rest(Environment.TickCount64 + Long);
        Assert.Equal((200, false, false), (masters.Code(Right), masters.IsOverdue(Right), masters.IsBusy(Right)));
        masters.Ask([]);
    }

    [Fact]
    public async Task Ask_MasterHasTooManyRequests_IsBusyUntilItHasRespondedTenTimes()
    {
        await using var master = new TlsMaster(Right, 0, TlsMaster.Certificate(_authority, Right), keepsOpen: true);
        var masters = new Masters(Tls(), master.Port, Patient);
        master.Status = "429 Too Many Requests";
        masters.Ask([Right]);
        Assert.Equal((429, true), (masters.Code(Right), masters.IsBusy(Right)));
        master.Status = "200 OK";

        for (var i = 0; i < 9; i++)
        {
            masters.Ask([Right]);
            Assert.Equal((200, true), (masters.Code(Right), masters.IsBusy(Right)));
        }

        masters.Ask([Right]);

        Assert.False(masters.IsBusy(Right));
        masters.Ask([]);
    }

    [Fact]
    public void HasAcknowledged_HostDoesNotRespond_IsFalse()
    {
        // The kernel ignores additional connections while one waits to be accepted.
        using var full = new TcpListener(IPAddress.Parse(Right), 0);
        full.Start(backlog: 0);
        var port = ((IPEndPoint)full.LocalEndpoint).Port;

        var first = Libc.Connect(Right, port);
        Assert.True(SpinWait.SpinUntil(() => Libc.HasAcknowledged(first), Long));
        var second = Libc.Connect(Right, port);

        Assert.False(Libc.HasAcknowledged(second));
        _ = Libc.Close(first);
        _ = Libc.Close(second);
    }

    private static string PathOf(string library) => Path.Combine(AppContext.BaseDirectory, $"{library}.so");

    private nint Tls() => MbedTls.CreateContext(_folder["ca.crt"]);
}
