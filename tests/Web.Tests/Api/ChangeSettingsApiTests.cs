using System.Text.Json;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Web.Api;
using ClusterPanel.Web.Api.Changes;
using ClusterPanel.Web.Tests.Inputs;

namespace ClusterPanel.Web.Tests.Api;

public sealed class ChangeSettingsApiTests(SeededPanel panel) : IClassFixture<SeededPanel>
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { Converters = { new EnumNames() } };

    private static readonly ClusterSettings Stored = new()
    {
        KubeadmConfiguration = "a: b\n",
        Registries =
        [
            new("one.test")
            {
                Mirrors = ["https://two.test"],
                Ca = "ca",
                User = "ci",
                Password = new("01"),
            },
        ],
        AuditLog = new() { Policy = "c: d", MaxAgeDays = 3 },
        EncryptsSecrets = true,
        WithoutCoreDns = true,
        WorkloadsOnMasters = true,
        LoadBalancerIps = ["10.0.0.200"],
        Metrics = true,
        Files = [new("/etc/a/b", new("02"))],
        Patches = [new("etcd", "[]") { Type = PatchType.Json, Nodes = ["m1"] }],
    };

    [Fact]
    public void Body_TheAnswerSentBack_ChangesNothing() =>
        Assert.Empty(
            SettingsDifference.Of(Stored, Apply(JsonSerializer.Serialize(Web.Api.Contracts.ClusterSettingsAnswer.Of(Stored), Json)))
        );

    [Fact]
    public void Body_OneLimit_KeepsAllElse() =>
        Assert.Equal(Stored with { AuditLog = Stored.AuditLog! with { MaxBackups = 2 } }, Apply("""{"auditLog":{"maxBackups":2}}"""));

    [Fact]
    public void Body_EmptyValues_RemoveTheSettings() =>
        Assert.Equal(
            Stored with
            {
                Registries = null,
                Files = null,
                Patches = null,
                AuditLog = null,
            },
            Apply("""{"registries":[],"files":[],"patches":[],"auditLog":{"enabled":false}}""")
        );

    [Theory]
    [InlineData("""{"registries":[{"host":"other.test","user":"ci"}]}""")]
    [InlineData("""{"registries":[{"host":"one.test"}]}""")]
    public void Body_AnotherHostOrNoUser_GetsNoStoredPassword(string json) => Assert.Null(Apply(json).Registries![0].Password);

    [Fact]
    public void Body_BinaryFile_KeepsItsBytes() =>
        Assert.Equal([0xff, 0], Apply("""{"files":[{"path":"/etc/a/b","contentBase64":"/wA="}]}""").Files![0].Content.Content);

    [Fact]
    public async Task Change_OfWhatWasRead_ShowsItsEffectsWithoutSecretsAndStarts()
    {
        var path = BadSettings.Change.Path;
        var request = ApiRequest
            .Post(path, (await SendAsync(ApiRequest.Get(path))).ToJsonString())
            .With("auditLog", "{}")
            .With("files", """[{"path":"/etc/kubernetes/files/tokens.csv","content":"swordfish"}]""");

        var plan = await SendAsync(request.At(path + "?dryRun=true"));
        var deployment = await SendAsync(request.WithText("planHash", (string)plan["hash"]!));

        Assert.Contains("+auditLog:", (string)plan["difference"]!, StringComparison.Ordinal);
        Assert.Contains("kube-apiserver", (string)plan["restarts"]![0]!, StringComparison.Ordinal);
        Assert.DoesNotContain("swordfish", plan.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal("ChangeSettings", (string)deployment["kind"]!);
    }

    [Fact]
    public void State_WithAnEdit_HasItsValues()
    {
        Core.Edits.HandEdit edit = new("a", "etcd", "--v", "more logs")
        {
            Actual = "4",
            Nodes = ["m1"],
            WhyNotKept = "No.",
        };

        var answer = Web.Api.Contracts.ContractMapping.ToContract(new Core.Edits.HandEdits([edit], [], default)).All[0];

        Assert.Equal(("a", null, "4", "m1", "No."), (answer.Id, answer.Expected, answer.Actual, answer.Nodes[0], answer.WhyNotKept));
    }

    private static ClusterSettings Apply(string json) =>
        SettingsBody.Apply(JsonSerializer.Deserialize<NewClusterSettings>(json, Json)!, Stored);

    private async Task<JsonNode> SendAsync(ApiRequest request)
    {
        using var response = await panel.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync(Xunit.TestContext.Current.CancellationToken);
        Assert.True(response.IsSuccessStatusCode, text);
        return JsonNode.Parse(text)!;
    }
}
