using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Tests.Etcd;

public sealed class EtcdStatusTests
{
    // As etcdctl of each version prints it with a full database, apart from line breaks. From 3.6 on, it reports the quota.
    [Theory]
    [InlineData(
        """
            [{"Endpoint":"https://10.0.0.11:2379","Status":{
            "header":{"cluster_id":14841639068965178418,"member_id":171,"revision":900,"raft_term":2},
            "version":"3.4.13","dbSize":2147500032,"leader":171,"raftIndex":1000,"raftTerm":2,"raftAppliedIndex":1000,
            "errors":["memberID:171 alarm:NOSPACE "],"dbSizeInUse":1048576}}]
            """,
        "3.4.13",
        null
    )]
    [InlineData(
        """
            [{"Endpoint":"https://10.0.0.11:2379","Status":{
            "header":{"cluster_id":14841639068965178418,"member_id":171,"revision":900,"raft_term":2},
            "version":"3.5.30","dbSize":2147500032,"leader":171,"raftIndex":1000,"raftTerm":2,"raftAppliedIndex":1000,
            "errors":["memberID:171 alarm:NOSPACE "],"dbSizeInUse":1048576}}]
            """,
        "3.5.30",
        null
    )]
    [InlineData(
        """
            [{"Endpoint":"https://10.0.0.11:2379","Status":{
            "header":{"cluster_id":14841639068965178418,"member_id":171,"revision":900,"raft_term":2},
            "version":"3.6.4","dbSize":2147500032,"leader":171,"raftIndex":1000,"raftTerm":2,"raftAppliedIndex":1000,
            "errors":["memberID:171  alarm:NOSPACE"],"dbSizeInUse":1048576,
            "storageVersion":"3.6.0","dbSizeQuota":2147483648,"downgradeInfo":{}}}]
            """,
        "3.6.4",
        2147483648L
    )]
    [InlineData(
        """
            [{"Endpoint":"https://10.0.0.11:2379","Status":{
            "header":{"cluster_id":14841639068965178418,"member_id":171,"revision":900,"raft_term":2},
            "version":"3.7.0","dbSize":2147500032,"leader":171,"raftIndex":1000,"raftTerm":2,"raftAppliedIndex":1000,
            "errors":["memberID:171  alarm:NOSPACE"],"dbSizeInUse":1048576,
            "storageVersion":"3.7.0","dbSizeQuota":2147483648,"downgradeInfo":{}}}]
            """,
        "3.7.0",
        2147483648L
    )]
    public void Parse_FullDatabase_HasSizesAndAlarm(string json, string version, long? quota)
    {
        var status = Assert.Single(EtcdStatus.Parse(json));

        Assert.Equal(
            ("ab", true, false, 2147500032L, 1048576L, quota, version),
            (status.MemberId, status.Leader, status.Learner, status.SizeBytes, status.InUseBytes, status.QuotaBytes, status.Version)
        );
        Assert.Equal([new EtcdAlarm(EtcdAlarm.NoSpace, "ab")], status.Alarms);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\n")]
    [InlineData("null")]
    [InlineData("[]")]
    public void Parse_NoMemberResponds_IsEmpty(string json) => Assert.Empty(EtcdStatus.Parse(json));

    [Fact]
    public void Parse_FieldsMissingOrNull_AreUnknown()
    {
        var status = Assert.Single(
            EtcdStatus.Parse("""[{"Endpoint":"e","Status":{"header":{"member_id":171},"errors":null,"dbSize":null}}]""")
        );

        Assert.Equal((false, null, null, "", 0), (status.Leader, status.SizeBytes, status.InUseBytes, status.Version, status.Alarms.Count));
    }

    // A missing leader is an error, but no alarm. An alarm about inconsistent data may name no member.
    [Fact]
    public void Parse_OtherErrors_AreNoAlarms() =>
        Assert.Equal(
            [new EtcdAlarm(EtcdAlarm.Corrupt, "")],
            EtcdStatus.Parse("""[{"Status":{"header":{"member_id":171},"errors":["etcdserver: no leader","alarm:CORRUPT "]}}]""")[0].Alarms
        );

    [Theory]
    [InlineData("Error: context deadline exceeded")]
    [InlineData("{}")]
    [InlineData("[{\"Endpoint\":\"e\"}]")]
    [InlineData("[{\"Status\":{\"header\":{\"member_id\":-1}}}]")]
    public void Parse_InvalidJson_IsAFormatError(string json) => Assert.ThrowsAny<FormatException>(() => EtcdStatus.Parse(json));
}
