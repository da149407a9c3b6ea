using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class FloatingIpStepTests
{
    private const string Free = "interface eth0\nsubnet 10.0.0.0/24\n";

    [Theory]
    [InlineData(Free + "used 02:00:00:00:00:09", null, "is in use by 02:00:00:00:00:09")]
    [InlineData("interface eth0", null, "is not an address for hosts in the subnet of h1")]
    [InlineData(Free + "router-id /etc/keepalived/keepalived.conf", null, "router ID 228 in /etc/keepalived/keepalived.conf")]
    [InlineData(Free + "machine riscv64", null, "no keepalived for riscv64 hosts, which a floating IP needs: run build/tools")]
    [InlineData(Free, "eth.*", "could take the floating IP")]
    public void Check_AddressDoesNotSuit_SaysWhy(string use, string? podInterface, string why)
    {
        var bench = Bench("check-floating-ip", podInterface).On("h1", "use", use);

        Assert.Contains(why, bench.RunFails().Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("used 02:00:00:00:00:09", "ours yes\nused h3")]
    [InlineData("ours yes\nruns yes\nused 02:00:00:00:00:09", "")]
    public void Install_AnotherMasterHoldsTheAddressOrOnlyPeersChange_Joins(string own, string ofH3)
    {
        var bench = Bench("floating-ip", podInterface: "bond0")
            .On("h1", "installed", "the configuration differs", "the configuration differs", "right")
            .On("h1", "use", Free + own)
            .On("h2", "use", FakeSessions.Result(1, "", "no route"))
            .On("h3", "use", ofH3)
            .On("h1", "program", "x86_64 ")
            .On("h1", "responds", "");

        bench.Run();

        Assert.Equal(["h1 install-program", "h1 install"], bench.Changes);
    }

    // h3 has the address only by its owner's hand.
    [Fact]
    public void Install_MachineAnswersThatDoesNotShareTheAddress_NamesItAndChangesNothing()
    {
        var bench = Bench("floating-ip")
            .On("h1", "installed", "the configuration differs")
            .On("h1", "use", Free + "used 02:00:00:00:00:09 10.0.0.13")
            .On("h2", "use", "ours yes")
            .On("h3", "use", "used h3");

        Assert.Contains(
            "h3 (02:00:00:00:00:09) answers for 10.0.0.100, so h1 does not",
            bench.RunFails().Message,
            StringComparison.Ordinal
        );
        Assert.Empty(bench.Changes);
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
