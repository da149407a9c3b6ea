using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Etcd;

/// <summary>Runs the script that reads etcd's members. The first of two responds at once, and each test decides about the second.</summary>
public sealed class EtcdMembersShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Members_AllRespondQuickly_AsksOnce()
    {
        var healthy = await HealthyAsync(respondsWithin: "1s", curl: "exit 7");

        Assert.Equal(["h1", "h2"], healthy);
        Assert.Equal("1s h2\n", _box.Folder.Read("asked"));
    }

    // The curl of CentOS 7 lacks the option, and takes a name without a slash for a nickname. With a later one, etcd needs the option.
    [Theory]
    [InlineData("*--http1.1*) exit 2 ;; *'--cert /'*) ;; *) exit 58 ;;")]
    [InlineData("*--http1.1*) ;; *) exit 16 ;;")]
    public async Task Members_NoQuorum_AreReadWithEachCurl(string cases)
    {
        _box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", "    - --initial-advertise-peer-urls=https://10.0.0.1:2380\n");
        _box.Folder.Write("etc/kubernetes/pki/etcd/peer.crt", "");
        _box.Folder.Program("etcdctl", "exit 1\n");
        _box.Folder.Program("curl", $"case \"$*\" in {cases} esac\necho '[]'\n");

        Assert.Equal("{\"members\":[]}\n\nhealth\n", (await _box.RunAsync(EtcdText.Members)).Output);
    }

    // The connection is refused, or nothing responds. In some locales, curl prints a comma.
    [Theory]
    [InlineData("printf 0.000000; exit 7")]
    [InlineData("printf 0.000000; exit 28")]
    [InlineData("printf 0,000; exit 28")]
    public async Task Members_OneAcceptsNoConnection_DoesNotWaitForIt(string curl)
    {
        var healthy = await HealthyAsync(respondsWithin: "never", curl);

        Assert.Equal(["h1"], healthy);
        Assert.Equal("1s h2\n", _box.Folder.Read("asked"));
    }

    // The member closes the connection, or is too busy for that, or curl is missing.
    [Theory]
    [InlineData("printf 0.000310; exit 52")]
    [InlineData("printf 0.000310; exit 28")]
    [InlineData("exit 127")]
    public async Task Members_OneIsSlow_GivesItAllTheTime(string curl) =>
        Assert.Equal(["h1", "h2"], await HealthyAsync(respondsWithin: "10s", curl));

    private async Task<string[]> HealthyAsync(string respondsWithin, string curl)
    {
        static string Member(int n) =>
            $$"""{"ID":{{n}},"name":"h{{n}}","peerURLs":["https://10.0.0.{{n}}:2380"],"clientURLs":["https://10.0.0.{{n}}:2379"]}""";
        static string Health(int n) => $$"""{"endpoint":"https://10.0.0.{{n}}:2379","health":true}""";
        _box.Folder.Program("curl", $"case \"$*\" in *http://10.0.0.1:2379) exit 52 ;; esac\n{curl}\n");
        _box.Folder.Program(
            "etcdctl",
            $$"""
            [ "$1" = endpoint ] || { echo '{"members":[{{Member(1)}},{{Member(2)}}]}'; exit 0; }
            case "$*" in *--cluster* | *10.0.0.2*) ;; *) echo '[{{Health(1)}}]'; exit 0 ;; esac
            limit=$(echo "$*" | sed 's/.*--command-timeout \([^ ]*\).*/\1/')
            echo "$limit h2" >> {{_box.Folder["asked"]}}
            [ "$limit" = {{respondsWithin}} ] || { echo '[{{Health(1)}}]'; exit 1; }
            echo '[{{Health(1)}},{{Health(2)}}]'
            """
        );

        var result = await _box.RunAsync("set -eu\n" + EtcdText.Members);

        return [.. EtcdMemberList.Parse(result.Output).Where(m => m.Healthy).Select(m => m.Name)];
    }
}
