using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Fakes;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>A host's output must neither end nor repeat a deployment, nor fill the log, nor bring a secret into it.</summary>
public sealed class HostileOutputTests
{
    private const string Secret = "abcdef.0123456789abcdef";

    // Recognized as a secret only by its value, not by its form.
    private const string Password = "correct-horse";
    private static readonly BackgroundUnit Planned = BackgroundUnit.For(Samples.DeploymentId, "first", "h1", 1, "long");
    private readonly RunnerBench _bench = new();

    [Fact]
    public void RunAsync_HostReportsANewerLeaseHolderUnknownToTheDatabase_FailsWithBothTokensAndWhatToDo()
    {
        AnswerChange(
            FakeSessions.Result(Fence.Outdated, "", "a newer lease holder changed this host: token 1234 of panel-9:1:ab, ours is 7\n")
        );

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Contains(
            "it has seen a writer with token 1234, and the newest in the panel's database is 7.",
            _bench.Store.Reason,
            StringComparison.Ordinal
        );
        Assert.Contains("\"Token\" = \"Token\" + 1000", _bench.Store.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_HostReportsANewerLeaseHolderAndTheDatabaseAgrees_EndsWithoutAnOutcome()
    {
        AnswerChange(
            FakeSessions.Result(Fence.Outdated, "", "a newer lease holder changed this host: token 8 of panel-9:1:ab, ours is 7\n")
        );
        _bench.Store.OnRenew = _ => Task.FromResult(false);

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Null(_bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_CommandPrintsMillionsOfEmptyLines_LogStaysShortAndSaysSo()
    {
        _bench.Limits = LogLimits.Default with { LinesPerCommand = 100 };
        AnswerChange(FakeSessions.Result(0, new string('\n', 1_000_000) + "end", ""));

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.InRange(_bench.Store.LogTexts.Count(), 100, 100 + OutputLimit.EndLines + 20);
        Assert.Contains(
            $"… {1_000_001 - 100 - OutputLimit.EndLines} lines omitted: the command printed more than 100 lines.",
            _bench.Store.LogTexts
        );
        Assert.Contains("end", _bench.Store.LogTexts);
        var texts = _bench.Store.LogTexts.ToList();
        Assert.InRange(texts.FindIndex(t => t.Contains("lines omitted", StringComparison.Ordinal)), 100, texts.IndexOf("end") - 1);
    }

    // The first remainder is a single line without an end, so nothing is missing.
    [Theory]
    [InlineData("8 0 0 0\nthe last", "the last")]
    [InlineData(
        "12 900 0 0\ncut\nthe last",
        "… 899 lines omitted: the command printed more than 31 MiB (the maximum that a host keeps).",
        "the last"
    )]
    public void RunAsync_CommandPrintsMoreThanAHostKeepsAndLessThanTheLogLimit_LogHasTheEnd(string ends, params string[] expected)
    {
        _bench.Limits = new LogLimits(1024L * 1024 * 1024);
        _bench.Seed("first", 1, StepStatus.Running);
        _bench.Store.Offsets[Planned.Name] = new StreamOffsets(Planned.Name, BackgroundUnit.HeadBytes, 0);
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary.English.StartsWith("Check for commands", StringComparison.Ordinal) ? $"{Planned.Name}\n"
                    : command.Summary.English.StartsWith("Follow ", StringComparison.Ordinal) ? "ended 0 0 0\n"
                    : command.Summary.English.StartsWith("Read the end of ", StringComparison.Ordinal) ? ends
                    : ""
                )
            );

        _bench.Stage("first", 50, 1, RunnerBench.Pause).Run();

        var texts = _bench.Store.LogTexts.ToList();
        Assert.Equal(expected, texts.Skip(texts.IndexOf(expected[0])).Take(expected.Length));
    }

    [Fact]
    public void RunAsync_HostPrintsSecretsEverywhere_NothingStoredContainsThem()
    {
        var activities = new List<string?>();
        _bench.Store.OnAttempt = a => activities.Add(a.Activity?.English);
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                command.Summary.English switch
                {
                    "Change for first" => FakeSessions.Result(9, $"{Secret}\n", $"failed with {Secret}\n"),
                    "Collect evidence" => FakeSessions.Ok($"clusterpanel-evidence journal of {Secret}\nkubelet says {Secret}\n"),
                    _ => FakeSessions.Ok(""),
                }
            );

        _bench
            .Stage("first", 50, 1, async (context, stop) =>
            {
                var asked = 0;
                await context.UntilAsync(new Wait("it", TimeSpan.FromMinutes(1), "none"), () =>
                    Task.FromResult<Message?>(asked++ < 4 ? $"not yet: {Secret}" : null)
                );
                await context.ChangeAsync(FakeStep.Change);
            })
            .Run();

        var failure = _bench.Store.AttemptOf("first", 1).Failure!;
        string?[] stored =
        [
            _bench.Store.Reason,
            failure.Message.English,
            .. failure.LastLines,
            .. failure.Evidence.Select(e => e.Title.English + e.Text),
            .. activities,
            .. _bench.Store.LogTexts,
        ];
        Assert.Contains("failed with [redacted]", stored);
        Assert.Contains(activities, a => a is not null && a.Contains("not yet: [redacted]", StringComparison.Ordinal));
        Assert.All(stored, text => Assert.DoesNotContain(Secret, text ?? "", StringComparison.Ordinal));
    }

    // Otherwise each name could delay the deployment for an hour.
    [Fact]
    public void RunAsync_HostListsUnplannedUnits_FollowsOnlyThePlannedOneOnce()
    {
        _bench.Seed("first", 1, StepStatus.Running);
        ListUnits("ended 0 0 0\n");

        _bench.Stage("first", 50, 1, RunnerBench.Pause).Run();

        Assert.Equal([$"Follow {Planned.Name}"], SummariesWith("Follow "));
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_StopRequestedAndHostListsUnplannedUnits_StopsOnlyThePlannedOneOnce()
    {
        ListUnits("lost 0 0 -\n");

        _bench
            .Stage("first", 50, 1, async (context, stop) =>
            {
                _bench.Store.Ask(RequestKind.Stop);
                await Task.Delay(TimeSpan.FromMinutes(5), context.Time, stop);
            })
            .Run();

        Assert.Equal([$"Stop {Planned.Name}"], SummariesWith("Stop "));
        Assert.Equal(DeploymentStatus.Canceled, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_ReasonForWaitingIsLong_IsTruncated()
    {
        var activities = new List<string?>();
        _bench.Store.OnAttempt = a => activities.Add(a.Activity?.English);

        _bench
            .Stage("first", 50, 1, async (context, stop) =>
            {
                var asked = 0;
                await context.UntilAsync(new Wait("it", TimeSpan.FromMinutes(1), "none"), () =>
                    Task.FromResult<Message?>(asked++ < 4 ? new string('x', 100_000) : null)
                );
            })
            .Run();

        Assert.Contains(activities, a => a is not null && a.EndsWith("more characters)", StringComparison.Ordinal));
        Assert.All(activities, a => Assert.InRange(a?.Length ?? 0, 0, 5100));
    }

    // Lists of deployments contain the reason.
    [Fact]
    public void RunAsync_ReasonOfAFailureIsLong_IsTruncated()
    {
        _bench
            .Stage("first", 50, 1, (context, stop) =>
                context.UntilAsync(new Wait("it", TimeSpan.FromMinutes(1), "none"), () =>
                    Task.FromResult<Message?>(new string('x', 100_000))
                )
            )
            .Run();

        var failure = _bench.Store.AttemptOf("first", 1).Failure!;
        string[] stored = [_bench.Store.Reason!, failure.Message.English, .. failure.LastLines];
        Assert.Equal(3, stored.Length);
        Assert.All(stored, text => Assert.InRange(text.Length, LogLimits.LongestLine, LogLimits.LongestLine + 100));
    }

    [Fact]
    public void RunAsync_HostListsMillionsOfFullDisks_FailsWithTheCommandsOwnError()
    {
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                command.Summary.English switch
                {
                    "Change for first" => FakeSessions.Result(9, "", "broken\n"),
                    "Check for full disks" => FakeSessions.Ok(string.Concat(Enumerable.Repeat("/\n", 1_000_000))),
                    _ => FakeSessions.Ok(""),
                }
            );

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal("Title of first failed on h1: Change for first: exit code 9 on h1: broken", _bench.Store.Reason);
    }

    [Fact]
    public async Task ReadAsync_HostPutsASecretIntoAUnitsState_DriftIsShownWithoutIt()
    {
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Summary == "Read the node's state" ? $"unit kubelet.service {Secret} enabled\n" : ""));

        var health = await ReadHealthAsync();

        Assert.Contains("The unit kubelet.service is [redacted].", health.Drift.SelectMany(d => d.What));
    }

    [Fact]
    public async Task ReadAsync_WorkerPutsItsPasswordIntoTheLoadBalancersState_ItIsShownWithoutIt()
    {
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                Say(command.Summary == "Read the node's state" ? $"mode {Password}\nmaster {Password} in {Password} 0 0\n" : "", Password)
            );

        var health = await ReadHealthAsync();

        Assert.Equal(2, health.Balancers.Count);
        Assert.All(health.Balancers, b =>
        {
            var master = Assert.Single(b.Masters);
            Assert.Equal(("[redacted]", "[redacted]", "[redacted]"), (b.Mode, master.Address, master.Answer));
        });
        Assert.All(health.Drift.SelectMany(d => d.What), w => Assert.DoesNotContain(Password, w.English, StringComparison.Ordinal));
    }

    [Fact]
    public async Task ReadAsync_MasterPutsItsPasswordIntoEtcdsMembers_TheyAreShownWithoutIt()
    {
        var members = Etcdctl
            .Alarmed(Password, "h1", "h2", "h3")
            .Replace("\"name\":\"h1\"", $"\"name\":\"{Password}\"", StringComparison.Ordinal)
            .Replace("https://10.0.0.11:2380", $"https://{Password}:2380", StringComparison.Ordinal);
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                Say(
                    command.Summary == "Read etcd's members" ? $"{members}\nstatus\n[{Etcdctl.Status(1, leader: 1, Password, 1)}]" : "",
                    Password
                )
            );

        var liar = (await ReadHealthAsync()).Etcd.Single(e => e.Leader);

        Assert.Equal(
            ("[redacted]", "https://[redacted]:2380", "[redacted]", "[redacted]"),
            (liar.Member.Name, liar.Member.PeerUrl, liar.Version, Assert.Single(liar.Member.Alarms).Name)
        );
    }

    [Fact]
    public async Task ReadAsync_PasswordIsAMastersAddress_TheMasterIsStillAnEtcdMember()
    {
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(Say(command.Summary == "Read etcd's members" ? Etcdctl.Members("h1", "h2", "h3") : "", "10.0.0.11"));

        var health = await ReadHealthAsync();

        Assert.Equal(3, health.Etcd.Count);
        Assert.Empty(health.MastersWithoutEtcd(Samples.Spec()));
    }

    [Fact]
    public async Task ReadAsync_HostPutsItsPasswordIntoCertificates_AreShownWithoutIt()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Password}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(Password);
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(Samples.Now, Samples.Now.AddYears(10));
        var shown = new CertificateAndKey(certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
        _bench.Sessions.Respond = (_, _, _) =>
            Task.FromResult(Say($"file /etc/kubernetes/pki/{Password}.crt\n{shown.Certificate}\n", Password));
        _bench.Sessions.OnForward = (_, _, _) => new TlsServer(shown);
        var reader = new CertificateReader(new(_bench.Hosts, _bench.Sessions), _bench.Store, new ClusterViews(), _bench.Time);

        var read = await reader.ReadAsync(Samples.Cluster(), TestContext.Current.CancellationToken);

        Assert.Equal(["/etc/kubernetes/pki/[redacted].crt"], read.All.Where(c => !c.InMemory).Select(c => c.File).Distinct());
        Assert.Contains(read.All, c => c.InMemory);
        Assert.All(read.All, c =>
            Assert.Equal(("CN=[redacted]", "CN=[redacted]", "[redacted]"), (c.Subject, c.Issuer, Assert.Single(c.Names)))
        );
    }

    private Task<HostsHealth> ReadHealthAsync() =>
        new HostsHealthService(new(_bench.Hosts, _bench.Sessions), _bench.Time).ReadAsync(
            Samples.Cluster(),
            null,
            TestContext.Current.CancellationToken
        );

    // The output of a host whose credential has this password.
    private static CommandResult Say(string output, string password) =>
        FakeSessions.Ok(output) with
        {
            Redactor = new Redactor([password]),
        };

    // The planned unit twice, between a hundred others.
    private void ListUnits(string state) =>
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary.English.StartsWith("Check for commands", StringComparison.Ordinal)
                        ? string.Concat(Enumerable.Range(0, 100).Select(i => $"{Planned.Name}{i}\n")) + $"{Planned.Name}\n{Planned.Name}\n"
                    : command.Summary.English.StartsWith("Follow ", StringComparison.Ordinal) ? state
                    : ""
                )
            );

    private IEnumerable<string> SummariesWith(string beginning) =>
        _bench
            .Sessions.Ran.Select(r => r.Command.Summary)
            .Where(s => s.English.StartsWith(beginning, StringComparison.Ordinal))
            .Select(m => m.English);

    private void AnswerChange(CommandResult answer) =>
        _bench.Sessions.Respond = (_, command, _) => Task.FromResult(command.Summary == "Change for first" ? answer : FakeSessions.Ok(""));
}
