using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class JoinControlPlaneTests
{
    private const string Token = "abcdef.0123456789abcdef";

    // The panel creates 12 keys for a master with old Kubernetes, which takes seconds, and one for a master with new Kubernetes.
    private readonly StepBench _bench = Bench(Samples.NewVersion);

    // h2 joins while h1 is the only master.
    internal static StepBench Bench(string version) => Bench(new StepBench("join-control-plane", "h2", version));

    private static StepBench Bench(StepBench bench) =>
        bench
            .On("h1", "api-ready", "")
            .On("h3", "api-ready", FakeSessions.Result(1, "this host has no API server\n", ""))
            .On("h2", "api-ready", "")
            .On("h1", "pki", TestPki.Result(JoinMaterial.PkiFiles))
            .On("h1", "ca", TestCa.Pem)
            .On("h1", "token", Token + "\n")
            .On("h1", "members", Etcdctl.Members("h1"))
            .On("h2", "members", Etcdctl.Members("h1", "h2"))
            .On("h3", "members", FakeSessions.Result(1, "", "there is no etcd here\n"))
            .On("h1", "begins-anew", "no")
            .On("h3", "begins-anew", "no");

    private static IEnumerable<string> Written(StepBench bench) =>
        FileArchive.Read(System.Text.Encoding.ASCII.GetBytes(bench.Inputs["copy-pki"])).Names;

    [Fact]
    public void RunAsync_ConfigurationIsRejected_RemovesTheMemberWithoutASecondTry()
    {
        var e = _bench
            .On("h2", "state", "absent")
            .On("h1", "members", Etcdctl.Members("h1"), Etcdctl.Members("h1", "h2"))
            .On("h2", "join", FakeSessions.Result(78, "", "error: timed out\n[ERROR kubelet]: unknown flag\n"))
            .RunFails();

        Assert.EndsWith("[ERROR kubelet]: unknown flag", e.Message, StringComparison.Ordinal);
        Assert.Equal(
            ["h2 join", "h1 remove-member", "h1 remove-node", "h2 forget undo", "h2 undo", "h2 forget join"],
            _bench.Changes.SkipWhile(c => c != "h2 join")
        );
    }

    [Theory]
    [InlineData("planned", false)]
    [InlineData("rotated", true)]
    public void RunAsync_KeyHasChangedSinceThePlanning_StopsBeforeAnyChange(string key, bool stops)
    {
        var bench = Bench(new StepBench("join-control-plane", "h2", spec => spec with { EncryptsSecrets = true }))
            .On("h1", "sans", "10.0.0.11\n")
            .On("h2", "state", "absent")
            .On("h1", "encryption-keys", EncryptionSettings.Text(key, encrypts: true))
            .On("h2", "encryption-keys", EncryptionSettings.Text("planned", encrypts: true));

        var e = Record.Exception(bench.Run);

        Assert.Equal(stops ? true : null, e?.Message.Contains("on h1 has other keys", StringComparison.Ordinal));
        Assert.Equal(stops, !bench.Changes.Any());
    }

    [Fact]
    public void RunAsync_IncompleteJoinCannotBeUndone_FailsInsteadOfCountingAsJoined()
    {
        var e = _bench.On("h2", "state", "partial").On("h1", "members", Etcdctl.Members("h1", "h3")).RunFails();

        Assert.Contains("The incomplete join could not be undone", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_Absent_JoinsThroughAnotherMasterAndThenNamesItsOwnApi()
    {
        var bench = Bench(Samples.OldVersion).On("h1", "sans", "10.0.0.11\n").On("h2", "state", "absent");

        bench.Run();

        Assert.Equal(["h2 point-elsewhere", "h2 copy-pki", "h1 token", "h2 join", "h2 final-line"], bench.Changes);
        Assert.Equal("10.0.0.11\n", bench.Inputs["point-elsewhere"]);
        Assert.Contains("pki/apiserver.crt", Written(bench));
        Assert.Contains("kubelet.conf", Written(bench));
        Assert.Equal($"{Token}\n{TestCa.Base64}\n", bench.Inputs["join"]);
    }

    [Fact]
    public void RunAsync_ClusterExists_SavesEtcdFirst()
    {
        var bench = Bench(new StepBench("join-control-plane", "h2", spec => spec)).On("h1", "sans", "10.0.0.11\n");

        bench.On("h2", "state", "absent").Run();

        Assert.Equal("h1 snapshot", bench.Changes.First());
    }

    [Fact]
    public void RunAsync_MemberVotes_RunsKubeadmWithTheFilesThatItHas()
    {
        _bench.On("h2", "state", "voting").On("h1", "members", Etcdctl.Members("h1", "h2")).Run();

        Assert.Equal(["h2 point-elsewhere", "h1 token", "h2 join", "h2 final-line"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_MemberThatVotedIsGone_UndoesTheJoinAndBeginsAgain()
    {
        _bench.On("h2", "state", "voting", "absent").Run();

        Assert.Equal(["h2 undo", "h2 copy-pki", "h2 join"], _bench.Changes.Intersect(["h2 join", "h2 copy-pki", "h2 undo"]));
    }

    [Fact]
    public void RunAsync_KubeadmOfAnEarlierPlanRefusesAKubeconfigOfKubelet_WritesNone()
    {
        var bench = Bench(Samples.OldVersion)
            .StoredEarlier(c => c with { Script = c.Script.Replace(KubeadmApi.KubeletKubeconfigExists, "", StringComparison.Ordinal) })
            .On("h1", "sans", "10.0.0.11\n")
            .On("h2", "state", "absent");

        bench.Run();

        Assert.Contains("pki/apiserver.crt", Written(bench));
        Assert.DoesNotContain("kubelet.conf", Written(bench));
        Assert.DoesNotContain("kubelet-client.key", Written(bench));
    }

    [Fact]
    public void RunAsync_FirstMasterIsDead_JoinsThroughAnother()
    {
        var bench = Bench(Samples.OldVersion)
            .On("h3", "api-ready", "")
            .On("h3", "members", Etcdctl.Members("h1", "h3"))
            .On("h3", "pki", TestPki.Result(JoinMaterial.PkiFiles))
            .On("h3", "sans", "10.0.0.11\n")
            .On("h3", "ca", TestCa.Pem)
            .On("h3", "token", Token);
        bench.Sessions.OnOpen = host =>
        {
            if (host.Name == "h1")
            {
                throw new HostUnreachableException("h1", "h1 does not respond.");
            }
        };

        bench.On("h2", "state", "absent").Run();

        Assert.Equal("10.0.0.13\n", bench.Inputs["point-elsewhere"]);
        Assert.Contains("h3 token", bench.Did);
    }

    [Fact]
    public void RunAsync_FirstMasterRefusesTheLogin_JoinsThroughAnother()
    {
        _bench.Sessions.OnOpen = host =>
        {
            if (host.Name == "h1")
            {
                throw new HostAuthenticationException("h1", "h1 refused the password.");
            }
        };
        _bench
            .On("h3", "api-ready", "")
            .On("h3", "members", Etcdctl.Members("h1", "h3"))
            .On("h3", "pki", TestPki.Result(JoinMaterial.PkiFiles))
            .On("h3", "ca", TestCa.Pem)
            .On("h3", "token", Token);

        _bench.On("h2", "state", "absent").Run();

        Assert.Equal("10.0.0.13\n", _bench.Inputs["point-elsewhere"]);
    }

    [Fact]
    public void RunAsync_NoMasterIsReady_FailsWithTheReasonOfEachOne()
    {
        var e = _bench
            .On("h2", "state", "absent")
            .On("h1", "api-ready", FakeSessions.Result(1, "/readyz returns 500\n", ""))
            .Takes("h1", "api-ready", 2)
            .RunFails();

        Assert.StartsWith(
            "h1: /readyz returns 500; h3: this host has no API server. Likely cause: ",
            Assert.Single(e.LastLines),
            StringComparison.Ordinal
        );
        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_PlanOfAnEarlierVersion_AlsoConnectsItsClientsToItsOwnApi()
    {
        _bench
            .Including("own-api-server")
            .On("h2", "state", "joined")
            .On("h1", "members", Etcdctl.Members("h1", "h2"))
            .On("h2", "connections", FakeSessions.Result(1, "still connected: 1 10.0.0.11:6443;\n", ""), FakeSessions.Ok(""))
            .Run();

        Assert.Equal(["h2 final-line", "h2 point-here"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_JoinedButNoLongerAnEtcdMember_IsUndoneAndJoinsAgain()
    {
        _bench.On("h2", "state", "joined", "absent").On("h1", "members", Etcdctl.Members("h1")).Run();

        Assert.Equal(
            ["h1 remove-node", "h2 undo", "h2 point-elsewhere", "h2 copy-pki"],
            _bench.Changes.Where(c => !c.Contains("forget", StringComparison.Ordinal)).Take(4)
        );
    }

    [Fact]
    public void RunAsync_Joined_OnlyPointsTheNameToItself()
    {
        _bench.On("h2", "state", "joined").On("h1", "members", Etcdctl.Members("h1", "h2")).Run();

        Assert.Equal(["h2 final-line"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_IncompletelyJoinedMember_IsRemovedIfTheQuorumAllowsItAndJoinsAgain()
    {
        _bench
            .On("h2", "state", "partial", "absent")
            .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"), Etcdctl.Members("h1", "h2", "h3"), Etcdctl.Members("h1", "h3"))
            .Run();

        Assert.Equal(
            [
                "h1 remove-member",
                "h1 remove-node",
                "h2 forget undo",
                "h2 undo",
                "h2 forget join",
                "h2 point-elsewhere",
                "h2 copy-pki",
                "h1 token",
                "h2 join",
                "h2 final-line",
            ],
            _bench.Changes
        );
        Assert.Equal("ac\n", _bench.Inputs["remove-member"]);
    }

    [Fact]
    public void RunAsync_AnotherMasterRestartsDuringTheUndo_RemovesTheMemberWhenThatMasterIsBack()
    {
        var down = Etcdctl.Members("h1", "h2", "h3!");
        var back = Etcdctl.Members("h1", "h2", "h3");

        _bench.On("h2", "state", "partial", "absent").On("h1", "members", down, down, down, back, Etcdctl.Members("h1", "h3")).Run();

        Assert.Equal(4, _bench.Did.TakeWhile(c => c != "h1 remove-member").Count(c => c == "h1 members"));
        Assert.Equal("ac\n", _bench.Inputs["remove-member"]);
        Assert.Contains("h2 join", _bench.Changes);
    }

    [Theory]
    [InlineData("Error: etcdserver: unhealthy cluster", 2)]
    [InlineData("Error: no space left on device", 1)]
    public void RunAsync_RemovalFails_IsRepeatedOnlyIfEtcdStillMissesAMember(string error, int removals)
    {
        var all = Etcdctl.Members("h1", "h2", "h3");
        _bench
            .On("h2", "state", "partial", "absent")
            .On("h1", "members", all, all, all, Etcdctl.Members("h1", "h3"))
            .On("h1", "remove-member", FakeSessions.Result(1, "", error + "\n"), FakeSessions.Ok(""));

        var e = Record.Exception(_bench.Run);

        Assert.Equal(removals, _bench.Changes.Count(c => c == "h1 remove-member"));
        Assert.Equal(removals == 2, e is null);
    }

    [Fact]
    public void RunAsync_RemovalWouldLoseTheQuorum_IsRefusedWithTheArithmetic()
    {
        var e = _bench.On("h2", "state", "partial").On("h1", "members", Etcdctl.Members("h1", "h2?")).Takes("h1", "members", 2).RunFails();

        Assert.Contains("1 of 2", e.Message);
        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_IncompleteJoinWithoutAMember_RemovesNone()
    {
        _bench.On("h2", "state", "partial", "absent").On("h1", "members", Etcdctl.Members("h1")).Run();

        Assert.DoesNotContain("h1 remove-member", _bench.Did);
        Assert.Contains("h1 remove-node", _bench.Did);
        Assert.Contains("h2 join", _bench.Did);
    }

    [Fact]
    public void RunAsync_MembersCannotBeRead_UndoesNothing()
    {
        _bench.On("h2", "state", "partial").On("h1", "members", FakeSessions.Result(1, "", "context deadline exceeded\n")).RunFails();

        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_KeysCannotBeRead_FailsWithoutShowingAnyOfThem()
    {
        const string Key = "MIIEpAIBAAKCAQEAnotarealkeybutitlookslikeone";
        _bench
            .On("h2", "state", "absent")
            .On("h1", "pki", FakeSessions.Result(2, $"ca.key\n{Key}\n", "tar: sa.key: Cannot stat: No such file\n"));

        var e = _bench.RunFails();

        Assert.Contains("sa.key: Cannot stat", e.Message);
        Assert.DoesNotContain(e.LastLines, l => l.Contains(Key, StringComparison.Ordinal));
        Assert.DoesNotContain(_bench.Store.LogTexts, t => t.Contains(Key, StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_CaCannotBeRead_FailsAndSaysSo()
    {
        var e = _bench.On("h2", "state", "absent").On("h1", "ca", FakeSessions.Result(1, "", "cat: No such file\n")).RunFails();

        Assert.Equal("h1", e.HostName);
        Assert.DoesNotContain("h2 join", _bench.Did);
    }

    [Fact]
    public void RunAsync_JoinFails_FailsWithItsExitCode()
    {
        var e = _bench
            .On("h2", "state", "absent")
            .On("h2", "join", FakeSessions.Result(1, "", $"couldn't validate the identity, token {Token}\n"))
            .RunFails();

        Assert.Equal(1, e.ExitCode);
        Assert.DoesNotContain("h2 final-line", _bench.Did);
    }

    [Fact]
    public void RunAsync_Token_IsInNoLogLine()
    {
        _bench.On("h2", "state", "absent").On("h2", "join", FakeSessions.Result(0, $"using token {Token}\n", "")).Run();

        Assert.Contains(_bench.Store.LogTexts, t => t == "using token [redacted]");
        Assert.DoesNotContain(_bench.Store.LogTexts, t => t.Contains(Token, StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_MemberNeverStarts_FailsAndShowsTheMembers()
    {
        var e = _bench
            .On("h2", "state", "joined")
            .On("h1", "members", Etcdctl.Members("h1", "h2?"))
            .On("h2", "members", Etcdctl.Members("h1", "h2?"))
            .Takes("h2", "members", 2)
            .RunFails();

        Assert.StartsWith(
            "members: h1 healthy, https://10.0.0.12:2380 unhealthy. Likely cause: ",
            Assert.Single(e.LastLines),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void RunAsync_JoinFailsOnce_IsUndoneAndTriedAgain()
    {
        _bench
            .On("h2", "state", "absent", "partial", "absent")
            .On("h2", "join", FakeSessions.Result(1, "", "etcdserver: request timed out\n"), FakeSessions.Ok(""))
            .Run();

        Assert.Equal(2, _bench.Changes.Count(c => c == "h2 join"));
        Assert.Contains("h2 undo", _bench.Changes);
        Assert.Contains(_bench.Store.LogTexts, t => t.Contains("trying again", StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_JoinFailsTwice_Fails()
    {
        var e = _bench
            .On("h2", "state", "absent")
            .On("h2", "join", FakeSessions.Result(1, "", "[ERROR Port-10250]: Port 10250 is in use\n"))
            .RunFails();

        Assert.Contains("Port 10250", e.Message, StringComparison.Ordinal);
        Assert.Equal(2, _bench.Changes.Count(c => c == "h2 join"));
        Assert.DoesNotContain("h1 begin-anew", _bench.Changes);
    }
}
