using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Etcd;

public sealed class EtcdQuorumTests
{
    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    [InlineData(4, 3)]
    [InlineData(5, 3)]
    public void Majority_EachSize_IsMoreThanHalf(int members, int expected) => Assert.Equal(expected, EtcdQuorum.Majority(members));

    [Theory]
    [InlineData("H", true)]
    [InlineData("HHH", true)]
    [InlineData("UHH", false)]
    [InlineData("HN", false)]
    public void WhyNotAdd_EachState_NeedsEveryMember(string states, bool allowed) =>
        Assert.Equal(allowed, EtcdQuorum.WhyNotAdd(Members(states)) is null);

    // H: healthy, U: unhealthy, N: announced and not started. The first member leaves.
    [Theory]
    [InlineData("H", false)]
    [InlineData("U", false)]
    [InlineData("HH", true)]
    [InlineData("UH", false)]
    [InlineData("HU", false)]
    [InlineData("NH", false)]
    [InlineData("HHH", true)]
    [InlineData("UHH", true)]
    [InlineData("NHH", true)]
    [InlineData("HUH", false)]
    [InlineData("HNH", false)]
    [InlineData("UUH", false)]
    [InlineData("HHHH", true)]
    [InlineData("UHHH", true)]
    [InlineData("HUHH", true)]
    [InlineData("UUHH", false)]
    [InlineData("HHHHH", true)]
    [InlineData("UHHHH", true)]
    [InlineData("UUHHH", true)]
    [InlineData("HUHHH", true)]
    [InlineData("HUUHH", false)]
    [InlineData("UUUHH", false)]
    [InlineData("UHHHN", false)]
    public void WhyNotRemove_EachState_KeepsTheQuorum(string states, bool allowed)
    {
        var members = Members(states);

        var why = EtcdQuorum.WhyNotRemove(members, members[0]);

        Assert.Equal(allowed, why is null);
    }

    // L: a learner. The first member leaves.
    [Theory]
    [InlineData("LH", true)]
    [InlineData("HL", false)]
    [InlineData("LHH", true)]
    [InlineData("LHU", false)]
    [InlineData("LUHH", true)]
    [InlineData("HHL", true)]
    public void WhyNotRemove_WithALearner_CountsOnlyVotes(string states, bool allowed)
    {
        var members = Members(states);

        Assert.Equal(allowed, EtcdQuorum.WhyNotRemove(members, members[0]) is null);
    }

    // h2 was reinstalled with another address and replaced itself, and the panel still has the old address.
    [Fact]
    public void WhyNotRemove_MasterHasAnotherAddressNow_CountsItsMember()
    {
        List<ClusterMember> masters = [Master(0), Master(1), Master(2)];
        var members = Members("HHU");
        members[1] = members[1] with { PeerUrl = "https://10.0.0.99:2380" };

        Assert.Equal(
            "h1 cannot be removed. Without it 1 of 2 members would be healthy, but 2 are required.",
            EtcdQuorum.WhyNotRemove(members, [masters[1]], masters)
        );
    }

    [Theory]
    [InlineData("HHH", true)]
    [InlineData("HHU", false)]
    public void WhyNotRemove_FirstMasterHasNoMember_StillChecksTheNext(string states, bool allowed)
    {
        List<ClusterMember> masters = [Master(9), Master(0), Master(1), Master(2)];

        Assert.Equal(allowed, EtcdQuorum.WhyNotRemove(Members(states), masters[..2], masters) is null);
    }

    [Fact]
    public void Leaving_AnotherMasterHasTheNameNow_IsEmpty()
    {
        var replacement = Master(9) with { NodeName = "h1" };
        var members = Members("HH");
        members[1] = members[1] with { PeerUrl = $"https://{replacement.Address}:2380" };

        Assert.Null(EtcdQuorum.Leaving(members, Master(1), [Master(0), Master(1), replacement]));
        Assert.Same(members[1], EtcdQuorum.Leaving(members, replacement, [Master(0), Master(1), replacement]));
    }

    private static ClusterMember Master(int i) => new(Samples.HostId(i), $"h{i}", $"h{i}", $"10.0.0.{i}", NodeRole.ControlPlane, null, "");

    private static List<EtcdMember> Members(string states) =>
        [
            .. states.Select(
                (s, i) => new EtcdMember($"{i:x}", s == 'N' ? "" : $"h{i}", $"https://10.0.0.{i}:2380", s is 'H') { Learner = s == 'L' }
            ),
        ];

    [Fact]
    public void WhyNotRemove_Refused_ShowsTheArithmetic()
    {
        EtcdMember[] members = [new("1", "h1", "p1", true), new("2", "h2", "p2", false)];

        Assert.Equal(
            "etcd has lost its quorum: 1 of 2 members is healthy, but 2 are required to commit changes.",
            EtcdQuorum.WhyNotRemove(members, members[1])
        );
        Assert.Equal("It is the last etcd member; removing it would lose the cluster.", EtcdQuorum.WhyNotRemove(members[..1], members[0]));
    }

    // A full database costs no vote: a member can leave and another one may fail. Changes that need writes are refused anyway.
    [Theory]
    [InlineData("NOSPACE", "", "NOSPACE")]
    [InlineData("CORRUPT", "1", "CORRUPT")]
    [InlineData("CORRUPT", "0", null)]
    [InlineData("CORRUPT", "", null)]
    public void WhyReadOnly_AlarmIsActive_IsNoLostQuorum(string alarm, string about, string? why)
    {
        List<EtcdMember> members = [.. Members("HHU").Select(m => m with { Alarms = [new EtcdAlarm(alarm, about)] })];

        Assert.Null(EtcdQuorum.WhyLost(members));
        Assert.Null(EtcdQuorum.WhyNotRemove(members, members[2]));
        Assert.Contains(alarm, EtcdQuorum.WhyNotAdd(members)?.English, StringComparison.Ordinal);
        var leaving = EtcdQuorum.WhyReadOnly(members, members[0]);
        Assert.Equal(why is null, leaving is null);
        Assert.Contains(why ?? "", (leaving ?? "").English, StringComparison.Ordinal);
    }
}
