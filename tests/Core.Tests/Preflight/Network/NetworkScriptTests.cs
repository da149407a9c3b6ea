using System.Net;
using System.Net.Sockets;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Preflight;

/// <summary>Runs the script in a folder of the test, and parses what it prints.</summary>
public sealed class NetworkScriptTests : IDisposable
{
    private readonly Sandbox _box = new();

    public NetworkScriptTests()
    {
        _box.Folder.Program("systemctl", "exit 3\n");
        _box.Folder.Program("nft", "exit 0\n");
        // No test connects to anything that it has not set up.
        _box.Folder.Program("ping", "exit 1\n");
        _box.Folder.Program("timeout", "exit 1\n");
    }

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData(NodeRole.Worker, "10.0.0.11 apiserver.cluster.local")]
    [InlineData(NodeRole.ControlPlane, "10.103.97.2 apiserver.cluster.local")]
    public async Task Read_OtherLinesForTheNames_AreListed(NodeRole role, string otherRole)
    {
        _box.Folder.Write(
            "etc/hosts",
            "127.0.0.1 localhost\n127.0.1.1 h1\n10.9.9.9\tApiserver.cluster.local  mirror # café\n"
                + "10.0.0.11 apiserver.cluster.local\n10.103.97.2 apiserver.cluster.local\n10.0.0.11 h1\n"
        );
        _box.Folder.Write("etc/nsswitch.conf", "passwd: files\nhosts:\t files  dns # in this order\n");

        var reading = await ReadAsync(role);

        Assert.Equal(["10.9.9.9 Apiserver.cluster.local  mirror", otherRole], reading.OtherNames);
        Assert.Equal(["files", "dns"], reading.NameSources);
    }

    [Fact]
    public async Task Read_HostWithoutTheFiles_SaysWhichOneKubeletLacks()
    {
        var reading = await ReadAsync(NodeRole.Worker);

        Assert.Empty(reading.OtherNames);
        Assert.Empty(reading.NameSources);
        Assert.Equal(("/etc/resolv.conf", false), (_box.Globalize(reading.ResolverFile), reading.HasResolver));
    }

    [Theory]
    [InlineData(3, "/etc/resolv.conf", "10.0.0.2", "fd00::2")]
    [InlineData(0, "/run/systemd/resolve/resolv.conf", "10.0.0.3")]
    public async Task Read_Nameservers_AreThoseThatKubeadmGivesToPods(int resolved, string file, params string[] servers)
    {
        _box.Folder.Program("systemctl", $"exit {resolved}\n");
        _box.Folder.Write("etc/resolv.conf", "search example\nnameserver  10.0.0.2\n#nameserver 10.0.0.9\nnameserver\tfd00::2 # second\n");
        _box.Folder.Write("run/systemd/resolve/resolv.conf", "nameserver 10.0.0.3\n");

        var reading = await ReadAsync(NodeRole.Worker);

        Assert.Equal((file, true), (_box.Globalize(reading.ResolverFile), reading.HasResolver));
        Assert.Equal(servers, reading.Nameservers);
    }

    [Fact]
    public async Task Read_Proxies_AreNamedWithoutTheirPasswords()
    {
        _box.Folder.Program("systemctl", "[ \"$1\" = show-environment ] && echo 'HTTPS_PROXY=http://user:sesame@proxy:3128'\n");
        _box.Folder.Write("etc/environment", "http_proxy=\"http://user:sesame@proxy:3128\"\nno_proxy=\"localhost, 10.0.0.0/8,.example\"\n");

        var reading = await ReadAsync(NodeRole.Worker);

        Assert.Equal(["/etc/environment", "systemd"], reading.Proxies.Select(_box.Globalize));
        Assert.Equal(["localhost", "10.0.0.0/8", ".example"], reading.NoProxy);
    }

    [Theory]
    [InlineData("*filter\n:INPUT ACCEPT [0:0]\n:FORWARD DROP [0:0]\nCOMMIT\n", true)]
    [InlineData("*filter\n:FORWARD ACCEPT [0:0]\nCOMMIT\n*mangle\n:FORWARD DROP [0:0]\nCOMMIT\n", false)]
    public async Task Read_PolicyAndFilters_AreThoseOfTheHost(string rules, bool drops)
    {
        _box.Folder.Write("proc/net/ip_tables_names", "filter\n");
        _box.Folder.Program("iptables-save", $"printf '%s' '{rules}'\n");
        _box.Folder.Write("proc/sys/net/ipv4/conf/eth0/rp_filter", "2\n");
        _box.Folder.Write("proc/sys/net/ipv4/conf/eth1/rp_filter", "1\n");

        var reading = await ReadAsync(NodeRole.Worker);

        Assert.Equal(drops, reading.DropsForwarded);
        Assert.Equal(["eth1"], reading.StrictInterfaces);
    }

    [Fact]
    public async Task Read_ChainsOfNftables_DistinguishesTheOwnersFromThatOfIptables()
    {
        _box.Folder.Program(
            "nft",
            """
            cat <<'NFT'
            table ip filter {
            	chain FORWARD {
            		type filter hook forward priority filter; policy drop;
            	}
            }
            table inet filter {
            	chain input {
            		type filter hook input priority filter; policy drop;
            	}
            	chain forward {
            		type filter hook forward priority filter; policy drop;
            	}
            }
            table inet other {
            	chain forward {
            		type filter hook forward priority filter; policy accept;
            	}
            }
            NFT

            """
        );

        var reading = await ReadAsync(NodeRole.Worker);

        Assert.True(reading.DropsForwarded);
        Assert.Equal(["inet filter"], reading.DroppingTables);
    }

    // Each costs the host more than the rest of the script.
    [Fact]
    public async Task Read_OrdinaryHost_StartsFewPrograms()
    {
        _box.Folder.Write("etc/hosts", "127.0.0.1 localhost\n");
        _box.Folder.Write("etc/resolv.conf", "nameserver 10.0.0.2\n");
        _box.Record("systemctl", "ip", "awk", "iptables-save", "cat", "cut", "grep", "sed", "tr");

        await ReadAsync(NodeRole.Worker);

        // The second one also starts systemctl and nft.
        Assert.Equal(["awk", "awk"], _box.Started);
    }

    [Fact]
    public async Task Read_RoutesIntoTheRanges_AreListedWithTheirInterfaces()
    {
        _box.Folder.Write(
            "proc/net/route",
            """
            Iface	Destination	Gateway 	Flags	RefCnt	Use	Metric	Mask		MTU	Window	IRTT
            eth0	00000000	0100000A	0003	0	0	0	00000000	0	0	0
            eth0	0000000A	00000000	0001	0	0	0	000000FF	0	0	0
            flannel.1	00014064	00014064	0003	0	0	0	00FFFFFF	0	0	0
            *	00094064	00000000	0200	0	0	0	C0FFFFFF	0	0	0
            eth0	0261670A	0900000A	0007	0	0	0	FFFFFFFF	0	0	0

            """
        );

        var reading = await ReadAsync(NodeRole.Worker);

        HostRoute[] expected = [new("100.64.1.0/24", "flannel.1"), new("100.64.9.0/26", ""), new("10.103.97.2", "eth0")];
        Assert.Equal(expected, reading.Routes);
    }

    [Fact]
    public async Task Read_ConnectionIsAcceptedOrRefused_IsNotBlocked()
    {
        Tool.Require("bash");
        File.Delete(_box.Folder["bin/timeout"]);
        using var accepting = new TcpListener(IPAddress.Loopback, 0);
        accepting.Start();
        using var refusing = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        refusing.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var script = ShellScript.Text(
            "try-peers",
            ("PORTS", $"{refusing.LocalEndPoint} {accepting.LocalEndpoint}"),
            ("CONTROL", $"{refusing.LocalEndPoint}"),
            ("MASTER", ""),
            ("MTU", 0)
        );

        var result = await _box.RunAsync($"export LC_ALL=C\n{script}");

        Assert.Equal("tried ports\n", result.Output);
    }

    [Theory]
    [InlineData("127.0.0.1/1 10.0.0.12/2379 10.0.0.12/2380", true, "10.0.0.12:6443", "10.0.0.12:10250")]
    [InlineData("", false)]
    public async Task Read_SomePortsGiveNoAnswer_AreListedIfTheHostCanTryPorts(string answered, bool tried, params string[] blocked)
    {
        _box.Folder.Program("timeout", $"printf '/dev/tcp/%s: Connection refused\\n' {answered}\n");

        var reading = await ReadAsync(NodeRole.ControlPlane);

        Assert.Equal(tried, reading.TriedPorts);
        Assert.Equal(blocked, reading.Blocked);
    }

    // The sizes that ping gets are without 28 bytes of headers.
    [Theory]
    [InlineData(1472, 0)]
    [InlineData(1372, 1400)]
    [InlineData(0, 0)]
    public async Task Read_LargePacketsGetLost_FindsTheLargestThatArrives(int largest, int path)
    {
        _box.Folder.Program("ping", $"while [ \"$1\" != -s ]; do shift; done\n[ \"$2\" -le {largest} ]\n");

        Assert.Equal(path, (await ReadAsync(NodeRole.Worker)).PathMtu);
    }

    [Fact]
    public void Parse_ScriptStoppedEarly_Fails() =>
        Assert.Throws<CommandFailedException>(() => NetworkScript.Parse("h1", FakeSessions.Ok("line 10.9.9.9 h1\n")));

    private async Task<NetworkReading> ReadAsync(NodeRole role)
    {
        var request = new ClusterRequest(Samples.Spec() with { Members = [Samples.Member(2, NodeRole.ControlPlane)] })
        {
            MasterHostIds = role == NodeRole.ControlPlane ? [Samples.HostId(1)] : [],
        };
        var host = Samples.Host(1);
        host.Facts = host.Facts! with { Mtu = new Dictionary<string, int> { ["eth0"] = 1500 } };
        var result = await _box.RunAsync(NetworkScript.For(request, host, host.Address, []).Script);
        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        return NetworkScript.Parse("h1", FakeSessions.Ok(result.Output));
    }
}
