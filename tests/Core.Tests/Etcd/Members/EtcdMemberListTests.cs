using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Tests.Etcd;

public sealed class EtcdMemberListTests
{
    // As etcdctl 3.4.13 prints it, apart from line breaks: a learner or unstarted member without name and clientURLs.
    private const string Members34 = """
        {"header":{"cluster_id":9306250468264837113,"member_id":13803658152347727308,"raft_term":3},"members":[
        {"ID":10501334649042878790,"name":"h1","peerURLs":["https://10.0.0.11:2380"],"clientURLs":["https://10.0.0.11:2379"]},
        {"ID":13803658152347727308,"name":"h2","peerURLs":["https://10.0.0.12:2380"],"clientURLs":["https://10.0.0.12:2379"]},
        {"ID":18249187646912138824,"peerURLs":["https://10.0.0.13:2380"]}]}
        """;

    // As etcdctl 3.5 prints it, apart from line breaks: a learner, and an error for the endpoint that does not respond.
    private const string Members35 = """
        {"header":{"cluster_id":9306250468264837113,"member_id":10501334649042878790,"raft_term":3},"members":[
        {"ID":10501334649042878790,"name":"h1","peerURLs":["https://10.0.0.11:2380"],"clientURLs":["https://10.0.0.11:2379"]},
        {"ID":13803658152347727308,"name":"h2","peerURLs":["https://10.0.0.12:2380"],"clientURLs":["https://10.0.0.12:2379"],
        "isLearner":true}]}
        """;

    [Fact]
    public void Parse_Learner_IsOne()
    {
        const string Members =
            """{"members":[{"ID":1,"name":"h1","peerURLs":["https://10.0.0.11:2380"]},"""
            + """{"ID":2,"name":"h2","peerURLs":["https://10.0.0.12:2380"],"isLearner":true}]}""";

        Assert.Equal([false, true], EtcdMemberList.Parse(Members, "").Select(m => m.Learner));
    }

    [Fact]
    public void Parse_OneIdTwice_IsOneMember()
    {
        const string Member = """{"ID":1,"name":"h1","peerURLs":["https://10.0.0.11:2380"]}""";

        Assert.Single(EtcdMemberList.Parse($$"""{"members":[{{Member}},{{Member}}]}""", ""));
    }

    [Fact]
    public void Parse_Etcdctl34_HasUnstartedMembers()
    {
        var members = EtcdMemberList.Parse(
            Members34,
            """[{"endpoint":"https://10.0.0.12:2379","health":true,"took":"11.2ms"},"""
                + """{"endpoint":"https://10.0.0.11:2379","health":true,"took":"12.1ms"}]"""
        );

        Assert.Equal(
            [
                new EtcdMember("91bc3c398fb3c146", "h1", "https://10.0.0.11:2380", true),
                new EtcdMember("bf9071f4639c75cc", "h2", "https://10.0.0.12:2380", true),
                new EtcdMember("fd422379fda50e48", "", "https://10.0.0.13:2380", false),
            ],
            members
        );
        Assert.False(members[2].Started);
    }

    [Fact]
    public void Parse_Etcdctl33WithoutJsonForHealth_ReadsItsLines()
    {
        var members = EtcdMemberList.Parse(
            Members34,
            "https://10.0.0.12:2379 is healthy: successfully committed proposal: took = 11.2ms\n"
                + "https://10.0.0.11:2379 is unhealthy: failed to connect: context deadline exceeded\n"
        );

        Assert.Equal(["https://10.0.0.12:2380"], members.Where(m => m.Healthy).Select(m => m.PeerUrl));
    }

    [Fact]
    public void Parse_Etcdctl35WithAnError_CountsItAsUnhealthy()
    {
        var members = EtcdMemberList.Parse(
            Members35,
            """[{"endpoint":"https://10.0.0.11:2379","health":true,"took":"9ms"},"""
                + """{"endpoint":"https://10.0.0.12:2379","health":false,"took":"5s","error":"context deadline exceeded"}]"""
        );

        Assert.Equal([true, false], members.Select(m => m.Healthy));
    }

    [Theory]
    [InlineData("")]
    [InlineData("  \n")]
    [InlineData("[]")]
    public void Parse_HealthUnknown_CountsAsUnhealthy(string health) =>
        Assert.All(EtcdMemberList.Parse(Members35, health), m => Assert.False(m.Healthy));

    [Theory]
    [InlineData("", "[]")]
    [InlineData("Error: context deadline exceeded", "[]")]
    [InlineData("{}", "[]")]
    [InlineData("{\"members\":[{\"name\":\"h1\"}]}", "[]")]
    [InlineData("{\"members\":[]}", "{\"level\":\"warn\"}")]
    [InlineData("{\"members\":[]}", "https://10.0.0.11:2379 is healthy")]
    [InlineData("{\"members\":[{\"ID\":\"text\",\"peerURLs\":[]}]}", "[]")]
    public void Parse_InvalidJson_IsAFormatError(string members, string health) =>
        Assert.ThrowsAny<FormatException>(() => EtcdMemberList.Parse(members, health));

    // As etcdctl 3.5.30 prints it with a full database: it checks for alarms after every endpoint has completed a read that needs a quorum.
    private const string AllAlarmed =
        """[{"endpoint":"https://10.0.0.11:2379","health":false,"took":"9.8ms","error":"Active Alarm(s): NOSPACE "},"""
        + """{"endpoint":"https://10.0.0.12:2379","health":false,"took":"9.9ms","error":"Active Alarm(s): NOSPACE CORRUPT "}]""";

    [Fact]
    public void Parse_AlarmIsActive_MembersThatRespondAreHealthy()
    {
        var members = EtcdMemberList.Parse(Members35, AllAlarmed);

        Assert.All(members, m => Assert.True(m.Healthy));
        Assert.Null(EtcdQuorum.WhyLost(members));
        Assert.Equal(["NOSPACE", "NOSPACE CORRUPT"], members.Select(m => string.Join(' ', m.Alarms.Select(a => a.Name))));
    }

    [Theory]
    [InlineData("context deadline exceeded")]
    [InlineData("Unable to fetch the alarm list")]
    [InlineData("Active Alarm(s): ")]
    public void Parse_AnyOtherError_CountsAsUnhealthy(string error) =>
        Assert.DoesNotContain(
            EtcdMemberList.Parse(Members35, $$"""[{"endpoint":"https://10.0.0.11:2379","health":false,"took":"5s","error":"{{error}}"}]"""),
            m => m.Healthy
        );

    [Fact]
    public void Parse_NullInsteadOfAList_IsAnEmptyList()
    {
        var member = Assert.Single(
            EtcdMemberList.Parse(
                """{"members":[{"ID":1,"name":null,"peerURLs":["https://10.0.0.11:2380"],"clientURLs":null,"isLearner":null}]}""",
                "null"
            )
        );

        Assert.Equal(new EtcdMember("1", "", "https://10.0.0.11:2380", false), member);
    }
}
