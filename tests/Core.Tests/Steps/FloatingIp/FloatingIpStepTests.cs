using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class FloatingIpStepTests
{
    private const string Free = "interface eth0\nsubnet 10.0.0.0/24\n";

    [Theory]
    [InlineData(Free + "used 02:00:00:00:00:09", null, "is in use by 02:00:00:00:00:09")]
    [InlineData("interface eth0", null, "is not an address for hosts in the subnet of h1")]
    [InlineData(Free + "router-id /etc/keepalived/keepalived.conf", null, "router ID 228 in /etc/keepalived/keepalived.conf")]
    [InlineData(Free, "eth.*", "could take the floating IP")]
    public void Check_AddressDoesNotSuit_SaysWhy(string use, string? podInterface, string why)
    {
        var bench = Bench("check-floating-ip", podInterface).On("h1", "use", use);

        Assert.Contains(why, bench.RunFails().Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Install_AnotherMasterHoldsTheAddress_Joins()
    {
        var bench = Bench("floating-ip", podInterface: "bond0")
            .On("h1", "installed", "the configuration differs", "the configuration differs", "right")
            .On("h1", "use", Free + "used 02:00:00:00:00:09")
            .On("h1", "program", "x86_64 ")
            .On("h1", "responds", "");

        bench.Run();

        Assert.Equal(["h1 install-program", "h1 install"], bench.Changes);
    }

    [Fact]
    public void Install_MasterInAnotherSubnet_ChangesNothing()
    {
        var bench = Bench("floating-ip").On("h1", "installed", "the configuration differs").On("h1", "use", "interface eth0");

        bench.RunFails();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Move_NotTheHolder_ChangesNothing()
    {
        var bench = Bench("move-floating-ip").On("h1", "elsewhere", "right");

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Move_AddressComesBack_Fails()
    {
        var bench = Bench("move-floating-ip").On("h1", "elsewhere", "this master holds it").On("h1", "responds", "");

        Assert.Contains("No other node has taken", bench.RunFails().Message, StringComparison.Ordinal);
        Assert.Equal(["h1 hand-over"], bench.Changes);
    }

    private static StepBench Bench(string step, string? podInterface = null) =>
        new(step, "h1", (ClusterSpec spec) => spec with { FloatingIp = Samples.FloatingIp, PodInterface = podInterface });
}
