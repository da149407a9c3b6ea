using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Pages.Clusters;
using MudBlazor;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class VipPictureTests
{
    private static readonly IReadOnlyList<ClusterMember> Masters =
    [
        .. Enumerable.Range(1, 3).Select(i => Member($"m{i}", $"10.0.0.1{i}", NodeRole.ControlPlane)),
    ];
    private static readonly BalancedMaster[] AllIn = [In("10.0.0.11", 3), In("10.0.0.12", 1), In("10.0.0.13", 0)];

    [Fact]
    public void Of_EverythingWorks_ShowsConnections()
    {
        var picture = Draw(2, AllIn, AllIn);

        Assert.Equal(
            [("w1", "IPVS", "4 connections", Severity.Success), ("w2", "IPVS", "4 connections", Severity.Success)],
            picture.Workers.Select(b => (b.Name, b.Below, b.State, b.Severity))
        );
        Assert.Equal(["6 connections", "2 connections", "0 connections"], picture.Masters.Select(b => b.State));
        Assert.All(picture.Masters, m => Assert.Equal(Severity.Success, m.Severity));
    }

    [Theory]
    [InlineData(BalancedState.Out, "000", BalancedState.Out, "down: no response", Severity.Error)]
    [InlineData(BalancedState.Out, "500", BalancedState.Out, "down: status 500", Severity.Error)]
    [InlineData(BalancedState.Out, "200", BalancedState.Out, "busy: no new connections", Severity.Error)]
    [InlineData(BalancedState.Out, "000", BalancedState.In, "used by 1 of 2 workers", Severity.Warning)]
    [InlineData(BalancedState.In, "500", BalancedState.In, "not ready", Severity.Warning)]
    [InlineData(BalancedState.Leaving, "200", BalancedState.Leaving, "draining, 2 connections", Severity.Warning)]
    internal void Of_MasterHasProblems_ShowsThemAndTheirExtent(
        BalancedState first,
        string answer,
        BalancedState second,
        string says,
        Severity tone
    )
    {
        var one = new BalancedMaster("10.0.0.13", first, answer, TimeSpan.Zero, 1);

        var box = Draw(2, [AllIn[0], AllIn[1], one], [AllIn[0], AllIn[1], one with { State = second }]).Masters[2];

        Assert.Equal((says, tone), (box.State, box.Severity));
    }

    [Fact]
    public void Of_MostConnectionsThatAHostCanReport_ShowsTheirSum()
    {
        var picture = Draw(1, [In("10.0.0.11", int.MaxValue), In("10.0.0.12", int.MaxValue), In("10.0.0.13", 0)]);

        Assert.Equal("4294967294 connections", picture.Workers[0].State);
    }

    [Fact]
    public void Of_MasterInNoList_SaysSo()
    {
        var box = Draw(1, [AllIn[0], AllIn[1]]).Masters[2];

        Assert.Equal(("in no worker's list", Severity.Error), (box.State, box.Severity));
    }

    [Fact]
    public void Of_AddressOfAFormerMaster_IsShownToo()
    {
        var picture = Draw(1, [.. AllIn, new("10.0.0.19", BalancedState.Leaving, "200", TimeSpan.Zero, 1)]);

        Assert.Equal(("10.0.0.19", "draining, 1 connection"), (picture.Masters[3].Name, picture.Masters[3].State));
    }

    [Fact]
    public void Of_UnreachableWorker_SaysSo()
    {
        var box = Draw(2, AllIn).Workers[1];

        Assert.Equal(("unreachable", Severity.Error), (box.State, box.Severity));
    }

    [Fact]
    public void Of_ManyWorkers_ShowsUnhealthyOnesAndOneBoxForTheRest()
    {
        var picture = Draw(100, [.. Enumerable.Repeat(AllIn, 98)]);

        Assert.Equal(["w99", "w100", "98 more workers"], picture.Workers.Select(w => w.Name));
        Assert.Equal(("all healthy", Severity.Success), (picture.Workers[2].State, picture.Workers[2].Severity));
    }

    [Fact]
    public void Of_MoreUnhealthyWorkersThanFit_ShowsTheirNumber()
    {
        var picture = Draw(100, [.. Enumerable.Repeat(AllIn, 10)]);

        Assert.Equal(VipPicture.MaxWorkers, picture.Workers.Count);
        Assert.Equal(
            ("93 more workers", "83 unhealthy", Severity.Error),
            (picture.Workers[^1].Name, picture.Workers[^1].State, picture.Workers[^1].Severity)
        );
    }

    private static VipPicture Draw(int workers, params BalancedMaster[][] lists)
    {
        var members = Enumerable
            .Range(1, workers)
            .Select(i => Member($"w{i}", string.Create(CultureInfo.InvariantCulture, $"10.0.1.{i}"), NodeRole.Worker))
            .ToList();
        var spec = new ClusterSpec
        {
            Name = "a",
            PackageId = Guid.Empty,
            Version = KubernetesVersion.Parse("v1.20.2"),
            Members = [.. Masters, .. members],
            CniManifest = "",
        };
        return VipPicture.Of(
            spec,
            new HostsHealth(
                [],
                null,
                [.. lists.Select((l, i) => new BalancerState(members[i], "ipvs", l))],
                [],
                [],
                [],
                DateTimeOffset.UnixEpoch
            )
        );
    }

    private static ClusterMember Member(string name, string address, NodeRole role) => new(Guid.NewGuid(), name, name, address, role);

    private static BalancedMaster In(string address, int connections) =>
        new(address, BalancedState.In, "200", TimeSpan.FromMinutes(1), connections);
}
