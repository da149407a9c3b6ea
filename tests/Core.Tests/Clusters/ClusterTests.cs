using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Tests.Clusters;

public sealed class ClusterTests
{
    private readonly Cluster _cluster = Samples.Cluster();

    [Fact]
    public void Begin_MasterIsReplaced_HasBothUntilTheEnd()
    {
        var old = _cluster.Spec.Members[0];
        var replacement = old with { HostId = Samples.HostId(6), HostName = "h6" };
        var spec = _cluster.Spec with { Members = [replacement, .. _cluster.Spec.Members.Skip(1)], NotCleaned = [old] };

        _cluster.Begin(spec, spec.PackageId);

        Assert.Equal([.. spec.Members, old], _cluster.Spec.Members);
        Assert.Empty(_cluster.Spec.NotCleaned);
        Assert.Equal((ClusterStatus.Ready, 1, spec.PackageId), (_cluster.Status, _cluster.Version, _cluster.NeededPackageId));
    }

    // The change can stop after it has removed the master's etcd member.
    [Fact]
    public void Begin_MasterWillLeave_IsRememberedFromTheBeginning()
    {
        _cluster.Spec = _cluster.Spec with { HasKeptMasters = true };

        _cluster.Begin(_cluster.Spec with { HasKeptMasters = false }, neededPackageId: null);

        Assert.False(_cluster.Spec.HasKeptMasters);
    }

    [Fact]
    public void Begin_NoMemberWillBeLeft_IsAReset()
    {
        var members = _cluster.Spec.Members;

        _cluster.Begin(_cluster.Spec with { Members = [] }, neededPackageId: null);

        Assert.Equal(ClusterStatus.Resetting, _cluster.Status);
        Assert.Same(members, _cluster.Spec.Members);
    }

    [Fact]
    public void Begin_HostsAreCleanedAfterTheReset_StaysRemoved()
    {
        _cluster.Succeed(_cluster.Spec with { Members = [], NotCleaned = _cluster.Spec.Members }, Samples.Now);

        _cluster.Begin(_cluster.Spec with { NotCleaned = [] }, neededPackageId: null);

        Assert.Equal(ClusterStatus.Removed, _cluster.Status);
    }

    [Fact]
    public void WithSkipped_HostsLeave_KeepsThoseWithANodeAndListsTheOthers()
    {
        var members = _cluster.Spec.Members;
        var (stays, remains, leaves) = (members[0], members[1], members[2]);
        var after = _cluster.Spec with { Members = [stays], NotCleaned = [remains] };

        var spec = after.WithSkipped([stays, remains, leaves], [remains]);

        Assert.Equal([stays, remains], spec.Members);
        Assert.Equal([leaves], spec.NotCleaned);
    }

    [Fact]
    public void IsGone_AfterAReset_OnlyIfNoHostIsLeftToClean()
    {
        var left = _cluster.Spec.Members[0];
        Assert.False(_cluster.IsGone);

        _cluster.Succeed(_cluster.Spec with { Members = [], NotCleaned = [left] }, Samples.Now);
        Assert.False(_cluster.IsGone);

        _cluster.GiveUp(left.HostId);
        Assert.True(_cluster.IsGone);
    }

    [Theory]
    [InlineData(ClusterStatus.Creating, true)]
    [InlineData(ClusterStatus.Resetting, true)]
    [InlineData(ClusterStatus.Ready, false)]
    public void Begin_ChangeSendsNoPackage_KeepsOnlyThatOfAnIncompleteCreation(ClusterStatus status, bool kept)
    {
        (_cluster.Status, _cluster.NeededPackageId) = (status, _cluster.Spec.PackageId);

        _cluster.Begin(_cluster.Spec, neededPackageId: null);

        Assert.Equal(kept, _cluster.NeededPackageId is not null);
    }

    [Fact]
    public void Reach_ChangeContinues_HasTheStateAndNeedsTheNextPackage()
    {
        var (spec, next) = (Samples.Spec("v1.21.2"), Guid.NewGuid());

        _cluster.Reach(spec, next);

        Assert.Equal((spec, next, ClusterStatus.Ready, 1), (_cluster.Spec, _cluster.NeededPackageId, _cluster.Status, _cluster.Version));
    }

    [Fact]
    public void Succeed_FirstAndLaterTimes_KeepsWhenItBecameReady()
    {
        (_cluster.Status, _cluster.NeededPackageId) = (ClusterStatus.Creating, _cluster.Spec.PackageId);

        _cluster.Succeed(_cluster.Spec, Samples.Now);
        _cluster.Succeed(_cluster.Spec with { Members = [] }, Samples.Now.AddDays(1));

        Assert.Equal((ClusterStatus.Removed, Samples.Now, null), (_cluster.Status, _cluster.ReadyAt, _cluster.NeededPackageId));
    }
}
