using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests;

public sealed class ShownNamesTests
{
    private readonly ShownNames _names = new(
        [
            Host("host-10-0-0-1", "alder"),
            Host("host-10-0-0-1-2222", "birch"),
            Host("host-fd00--1", "cedar"),
            Host("host-10-0-0-2", "twin"),
            Host("host-10-0-0-3", "twin"),
            Host("host-10-0-0-4", "chosen"),
            Host("chosen", "chosen"),
            Host("h1", "vm-0-11-debian"),
            Host("master", "oak"),
            Host("prod1", "pine"),
            Host("3", "elm"),
        ],
        ["prod1"]
    );

    [Theory]
    [InlineData("Join (host-10-0-0-1, host-10-0-0-1-2222, host-fd00--1)", "Join (alder, birch, cedar)")]
    [InlineData("host-10-0-0-1: It failed on host-10-0-0-1.", "alder: It failed on alder.")]
    [InlineData("Drain h1 (master)", "Drain vm-0-11-debian (master)")]
    public void In_NameOfTheInventory_IsTheShownOne(string text, string shown) => Assert.Equal(shown, _names.In(text));

    [Theory]
    [InlineData("host-10-0-0-11 host-10-0-0-5")]
    [InlineData("host-10-0-0-2 host-10-0-0-3 host-10-0-0-4")]
    [InlineData("join-host-10-0-0-1 /run/host-10-0-0-1 host-10-0-0-1.log")]
    [InlineData("Confirm with --accept 'unread:host-10-0-0-1'.")]
    [InlineData("Cluster prod1 has 3 nodes. One has the hostname \"h1\".")]
    public void In_UnknownOrSharedOrPartOfAnotherName_Stays(string text) => Assert.Equal(text, _names.In(text));

    [Theory]
    [InlineData("alder", "host-10-0-0-1")]
    [InlineData("host-10-0-0-1", "host-10-0-0-1")]
    [InlineData("chosen", "chosen")]
    public void InInventory_EitherName_IsThatOfTheApi(string typed, string name) => Assert.Equal(name, _names.InInventory(typed));

    [Fact]
    public void Message_HostIsNamedLikeAWordOfTheSentence_ChangesOnlyOnPagesAndOnlyTheName()
    {
        var member = Samples.Member(1, NodeRole.ControlPlane);
        var message = "1. " + ChangesMessages.TwinLeavesFirst(member with { HostName = "master" });
        var expected = "1. " + ChangesMessages.TwinLeavesFirst(member with { HostName = "oak" });

        ShownNames.Use(() => _names);

        Assert.Equal(expected.English, message.ToString());
        Assert.StartsWith("1. master leaves", message.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reader_MemberAndFreeHosts_GoByTheirNodeTheChosenNameOrTheHostname()
    {
        var (hosts, clusters) = (new FakeHostStore(Samples.Host(1), Samples.Host(7), Samples.Host(8)), new FakeClusterStore());
        (hosts.Hosts[1].Name, hosts.Hosts[2].Name) = ("chosen", "host-10-0-0-18");
        clusters.Clusters.Add(Samples.Cluster());
        clusters.Clusters[0].Spec = Samples.Spec() with { Members = [Samples.Member(1, NodeRole.ControlPlane) with { NodeName = "vm" }] };
        var reader = new ShownNamesReader(hosts, clusters);

        await reader.RefreshAsync(TestContext.Current.CancellationToken);

        Assert.Equal(["vm", "chosen", "h8"], hosts.Hosts.Select(h => reader.Names.Of(h.Name)));
    }

    private static (string, string, string) Host(string name, string shown) => (name, "192.0.2.1", shown);
}
