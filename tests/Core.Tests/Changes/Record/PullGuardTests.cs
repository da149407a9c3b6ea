using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>The record's registry and proxy have the password "old". Nodes can have "new".</summary>
public sealed class PullGuardTests : RecordTests
{
    private static readonly string[] Risks = ["older-registries", "older-proxy"];
    private static readonly ClusterSpec Old = With(new("0a"));
    private static readonly ClusterSpec New = With(new("0b"));

    private readonly Dictionary<string, string> _passwords = [];

    public PullGuardTests()
    {
        Bench.Cluster.Spec = Old;
        Bench.Clusters.Secrets["0a"] = [.. "old"u8];
        Bench.Clusters.Secrets["0b"] = [.. "new"u8];
    }

    [Theory]
    [InlineData("join")]
    [InlineData("upgrade")]
    [InlineData("same settings")]
    [InlineData("third password")]
    public async Task Change_NodesAreNewerThanTheRecord_WaitsUntilTheRiskIsAccepted(string kind)
    {
        Use(All, "new");
        var later = Samples.OtherPackage("v1.21.2");
        Bench.Packages.Packages.Add(later);
        ClusterChange change = kind switch
        {
            "join" => new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]),
            "upgrade" => new UpgradeCluster(Samples.ClusterId, [later.Id]),
            "same settings" => new ChangeSettings(Samples.ClusterId, Old),
            _ => new ChangeSettings(Samples.ClusterId, With(ClusterSecret.Of([.. "third"u8]))),
        };

        var refusal = await Assert.ThrowsAsync<ConflictException>(() => Bench.PlanAsync(change));

        Assert.Equal(kind == "upgrade" ? Risks[..1] : Risks, refusal.Risks.Select(r => r.Name));
        Assert.NotEmpty(On(await Bench.PlanAsync(change with { Accepted = Risks }), "registries"));
    }

    // Both give nodes only the plan's settings, without the stage that a change of settings has.
    [Theory]
    [InlineData("restore")]
    [InlineData("runtime")]
    public async Task Check_NodesGetTheirRuntimeAnew_IsARisk(string kind)
    {
        var record = new CaughtUpRecord(Old, New);
        var join = new Stage("join", "join-worker", "", 1, [new(Old.Members[3], [])]) { Effect = StageEffect.MakesNode };
        ClusterChange change = kind == "restore" ? new RestoreCluster(Samples.ClusterId, Guid.Empty) : new ChangeRuntime(Samples.ClusterId);
        var plan = new Plan("", kind == "restore" ? [join] : [], Old);

        var refusal = await Assert.ThrowsAsync<ConflictException>(() =>
            PullGuard.CheckAsync(null!, record, change, plan, TestContext.Current.CancellationToken)
        );

        Assert.Equal(Risks, refusal.Risks.Select(r => r.Name));
    }

    [Fact]
    public async Task Join_RecordLacksTheRegistriesOfTheNodes_IsARisk()
    {
        Bench.Cluster.Spec = Plain;
        Use(All, "new");

        var refusal = await Assert.ThrowsAsync<ConflictException>(() =>
            Bench.PlanAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]))
        );

        Assert.Equal(Risks, refusal.Risks.Select(r => r.Name));
    }

    [Fact]
    public async Task Settings_NodesAreNewerAndAnotherSettingChanges_WritesNeither()
    {
        Use(All, "new");

        var plan = await Bench.PlanAsync(new ChangeSettings(Samples.ClusterId, Old with { WithoutCoreDns = true }));

        Assert.Equal(("", ""), (On(plan, "registries"), On(plan, "image-proxy")));
        Assert.Contains("Enter the current ones", plan.Warning!.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Settings_OwnerEntersWhatTheNodesHave_NeedsNoAcceptance()
    {
        Use(All, "new");

        var plan = await Bench.PlanAsync(new ChangeSettings(Samples.ClusterId, With(ClusterSecret.Of([.. "new"u8]))));

        Assert.Equal("h4 h5 h1 h2 h3", On(plan, "registries"));
    }

    [Theory]
    [InlineData(All, "", "")]
    [InlineData("h1 h2 h3 h5", "h4", "")]
    [InlineData("h1 h5", "h2 h3", "")]
    [InlineData("h4 h5", "", "")]
    [InlineData("h4", "", "h4")]
    [InlineData("h1", "", "h4")]
    [InlineData("", All, "h4")]
    public async Task Repair_SomeNodesHaveOtherSettings_WritesThoseOfTheRecordOnlyIfTheseNodesAreOdd(
        string newer,
        string damaged,
        string written
    )
    {
        Use(newer, "new");
        Use(damaged, "damaged");

        var plan = await RepairAsync(4);

        Assert.Equal((written, written), (On(plan, "registries"), On(plan, "image-proxy")));
    }

    [Fact]
    public async Task Join_StoppedRequestHasReachedAllNodes_TakesItsSettings()
    {
        await StopAsync(All);

        var plan = await Bench.PlanAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]));

        Assert.Equal(("0b", "0b"), PasswordsIn(plan));
    }

    [Fact]
    public async Task Repair_StoppedRequestHasReachedOneWorker_LeavesIt()
    {
        await StopAsync("h4");

        var plan = await RepairAsync(4);

        Assert.Equal((("0a", "0a"), ""), (PasswordsIn(plan), On(plan, "registries")));
    }

    [Theory]
    [InlineData("h4", "0b")]
    [InlineData(All, "0b")]
    [InlineData("", "0a")]
    public async Task Settings_AnotherSettingAfterAStoppedRequest_CompletesThatIfItHasBegun(string reached, string password)
    {
        await StopAsync(reached);

        var plan = await Bench.PlanAsync(new ChangeSettings(Samples.ClusterId, Old with { WithoutCoreDns = true }));

        Assert.Equal((password, password), PasswordsIn(plan));
        Assert.Equal(reached == "", plan.Stages.Single(s => s.Step == "registries").Optional);
    }

    [Fact]
    public async Task Settings_MirrorIsAddedAfterAStoppedRequest_KeepsTheNewerPassword()
    {
        await StopAsync("h4");
        var wanted = Old with
        {
            Registries = [Old.Registries![0] with { Mirrors = ["https://mirror.example"] }],
            ImageProxy = Old.ImageProxy! with { NoProxy = ["mirror.example"] },
        };

        var plan = await Bench.PlanAsync(new ChangeSettings(Samples.ClusterId, wanted));

        Assert.Equal(("0b", "0b"), PasswordsIn(plan));
        Assert.Equal(("https://mirror.example", "mirror.example"), (plan.Spec.Registries![0].Mirrors[0], plan.Spec.ImageProxy!.NoProxy[0]));
    }

    [Fact]
    public async Task Settings_RecordIsRequestedAgainAfterAStoppedRequest_GoesBackOnceThatIsAccepted()
    {
        await StopAsync("h4");
        var change = new ChangeSettings(Samples.ClusterId, Old);

        await Assert.ThrowsAsync<ConflictException>(() => Bench.PlanAsync(change));
        var plan = await Bench.PlanAsync(change with { Accepted = Risks });

        Assert.Equal((("0a", "0a"), "h4 h5 h1 h2 h3"), (PasswordsIn(plan), On(plan, "registries")));
    }

    protected override string Answer(string host, HostCommand command)
    {
        if (!command.Script.Contains("echo damaged", StringComparison.Ordinal))
        {
            return base.Answer(host, command);
        }

        var password = _passwords.GetValueOrDefault(host, "old");
        var login = Convert.ToBase64String(Encoding.UTF8.GetBytes($"me:{password}"));
        var input = Encoding.UTF8.GetString(command.Input.Span);
        var isSame = input == $"own.example {login}\n" || input == $"http://me:{password}@proxy.example\n";
        if (password == "damaged")
        {
            return "damaged\n";
        }

        return isSame ? "right\n" : "differs\n";
    }

    private static ClusterSpec With(ClusterSecret password) =>
        Plain with
        {
            Registries = [new("own.example") { User = "me", Password = password }],
            ImageProxy = new("http://proxy.example") { User = "me", Password = password },
        };

    private static (string, string) PasswordsIn(Plan plan) => (plan.Spec.Registries![0].Password!.Id, plan.Spec.ImageProxy!.Password!.Id);

    private Task StopAsync(string reached)
    {
        Use(reached, "new");
        return StoreAsync(DeploymentKind.ChangeSettings, New, DeploymentStatus.Canceled);
    }

    private void Use(string hosts, string password)
    {
        foreach (var host in hosts.Split(' '))
        {
            _passwords[host] = password;
            Marks[host] = "pulls-with Registries\npulls-with Proxy";
        }
    }
}
