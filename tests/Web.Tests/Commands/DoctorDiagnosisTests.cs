using System.Text.Json;
using ClusterPanel.Web.Commands;
using Contracts = ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Tests.Commands;

public sealed class DoctorDiagnosisTests
{
    private static readonly Contracts.ClusterMember Node = new(Guid.Empty, "host", "h2", "10.0.0.12", Contracts.NodeRole.ControlPlane);
    private readonly Dictionary<string, object> _answers = [];

    [Fact]
    public async Task ReadAsync_Node_HasOnlyWhatFailsThere()
    {
        _answers["conditions"] = new Contracts.ConditionAnswer[]
        {
            new("Ready", "False", "", "no CNI", null),
            new("DiskPressure", "False", "", "", null),
        };
        _answers["pods"] = new[] { Pod("bad"), Pod("good") with { Failing = false } };
        _answers["warnings"] = new[] { Event("Pod", "bad"), Event("Pod", "elsewhere"), Event("Node", "h2"), Event("Node", "h3") };
        _answers["kubelet"] = new Contracts.LastLinesAnswer([
            "panic: no",
            "goroutine 1 [running]:",
            "main.run(0x1, 0x2)",
            "\t/a.go:7 +0x1",
        ]);

        Assert.Equal(
            """
              Conditions:
                Ready=False: no CNI
              Failing pods:
                shop/bad on h2: Pending
              Warning events:
                Pod bad: Failed: two lines
                Node h2: Failed: two lines
              Last lines of kubelet:
                panic: no
            """,
            await ReadAsync(Node)
        );
    }

    [Theory]
    [InlineData("Health.EtcdMemberFailed", "kube-apiserver exits with", "etcd")]
    [InlineData("Health.ApiServerFailed", "", "kube-apiserver")]
    [InlineData("Health.NodeDrifted", "Master h2: kube-scheduler does not run.", "kube-scheduler")]
    public async Task ReadAsync_WithoutTheApi_SaysSoOnceAndQuotesTheFailingProgram(string code, string text, string program)
    {
        _answers[program] = new Contracts.LastLinesAnswer(["why"]);

        Assert.Equal(
            $"  Conditions, Failing pods, Warning events:\n    Not read: Refused.\n  Last lines of {program}:\n    why",
            await ReadAsync(Node, code, text)
        );
    }

    [Theory]
    [InlineData(0, "no failing pod and no warning event.")]
    [InlineData(8, "shop/p5 on h2: Pending\n    and 3 more")]
    public async Task ReadAsync_Cluster_StaysShort(int pods, string end)
    {
        _answers["failing-pods"] = Enumerable.Range(1, pods).Select(n => Pod($"p{n}")).ToList();
        _answers["warnings"] = Array.Empty<Contracts.EventAnswer>();

        Assert.EndsWith(end, await ReadAsync(null), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Health.BackupFailed", "backups create")]
    [InlineData("Hardening.KeyWithoutBackup", "backups create")]
    [InlineData("Health.EtcdFailed", "backups restore ID")]
    public void Advice_Backups_IsTheCommandThatEndsTheFinding(string code, string command)
    {
        Assert.Equal(command, DoctorCommand.Advice(Finding(code, "") with { Remedy = Contracts.Remedy.Backups }, Cluster(), null));
    }

    [Theory]
    [InlineData("old-worker", "clean-host old-worker")]
    [InlineData("h2", "clean-host 00000000-0000-0000-0000-000000000007")]
    public void Advice_HostHasLeftUncleaned_NamesItUnlessANodeHasThatName(string name, string command)
    {
        var former = Node with { HostId = new Guid("00000000-0000-0000-0000-000000000007"), HostName = name };
        var finding = Finding(null, "") with { Remedy = Contracts.Remedy.Clean, HostId = former.HostId };

        Assert.Equal(command, DoctorCommand.Advice(finding, Cluster() with { NotCleaned = [former] }, null));
    }

    private static Contracts.PodAnswer Pod(string name) => new("shop", name, "h2", null, "Pending", "", 0, true, null);

    private static Contracts.EventAnswer Event(string kind, string name) => new(null, 1, kind, "shop", name, "Failed", "two\nlines");

    private static Contracts.ClusterAnswer Cluster() =>
        new(Guid.Empty, "prod", default, "", "", "", "", "", false, [Node], [], default, null!, null, null, [], null, []);

    private static Contracts.HealthFinding Finding(string? code, string text) =>
        new("key", Contracts.HealthLevel.Degraded, text, code, Contracts.Remedy.Diagnose, null, null);

    private async Task<string> ReadAsync(Contracts.ClusterMember? node, string? code = null, string text = "")
    {
        var diagnosis = new DoctorDiagnosis(route =>
            _answers.TryGetValue(route.Split('/')[^1], out var answer)
                ? Task.FromResult(JsonSerializer.SerializeToElement(answer, PanelClient.Json))
                : throw new CommandException("Refused.")
        );
        return string.Join('\n', await diagnosis.ReadAsync(Finding(code, text), node));
    }
}
