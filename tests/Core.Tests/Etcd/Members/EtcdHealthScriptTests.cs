using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Tests.Etcd;

public sealed class EtcdHealthScriptTests
{
    [Fact]
    public void Parse_MemberListForPeers_IsRead()
    {
        // As etcd 3.4.13 returns it for /members. From 3.5 on, nothing else lists the members without a quorum.
        var members = EtcdHealthScript.Parse(
            """
            data 1
            own
            logged
            {"members":[
            {"id":171,"peerURLs":["https://10.0.0.11:2380"],"name":"h1","clientURLs":["https://10.0.0.11:2379"]},
            {"id":172,"peerURLs":["https://10.0.0.12:2380"],"isLearner":true}]}

            health

            status

            """
        );

        Assert.Equal(
            [("ab", "h1", false, true), ("ac", "", true, false)],
            members
                .OrderBy(m => m.Member.Id, StringComparer.Ordinal)
                .Select(m => (m.Member.Id, m.Member.Name, m.Member.Learner, m.Member.Started))
        );
        Assert.DoesNotContain(members, m => m.Member.Healthy);
    }
}
