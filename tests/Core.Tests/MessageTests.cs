using System.Globalization;
using System.Text.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests;

public sealed class MessageTests
{
    private static readonly MessageCatalog Texts = new("SampleMessages");
    private static readonly CultureInfo Chinese = CultureInfo.GetCultureInfo("zh-Hans");

    private static Message Full => Texts.Get();
    private static Message Untranslated => Texts.Get();

    [Theory]
    [InlineData(0, "0 pods are ready.")]
    [InlineData(1, "1 pod is ready.")]
    [InlineData(11, "11 pods are ready.")]
    public void English_Count_ChoosesItsWords(int count, string text) => Assert.Equal(text, Texts.Get([count], "Counted").English);

    [Fact]
    public void Json_JoinedAndNested_IsShownLaterInEitherLanguage()
    {
        var stored = Read(JsonSerializer.Serialize("1: " + Failed(Full) + " " + Untranslated));

        Assert.Equal("Sample.Failed", stored.Code);
        Assert.Equal("1: h1, {0} failed after 1.2 s: the disk is full. Only in English.", stored.English);
        Assert.Equal("1：1.2 秒后 h1, {0} 失败：磁盘已满。Only in English.", stored.In(Chinese));
    }

    [Theory]
    [InlineData("\"As it was.\"")]
    [InlineData("""{"Key": "Gone.Full", "Arguments": [], "Text": "As it was."}""")]
    [InlineData("""{"Key": "Sample.Gone", "Arguments": [], "Text": "As it was."}""")]
    [InlineData("""{"Key": "Sample.Failed", "Arguments": ["too few"], "Text": "As it was."}""")]
    public void Json_OfAnEarlierVersion_KeepsItsText(string json) => Assert.Equal("As it was.", Read(json).In(Chinese));

    [Fact]
    public void Clean_SecretInAnArgument_IsNeitherStoredNorTranslated()
    {
        var clean = new Redactor(["open-sesame"]).Clean(Failed(Failed("it is open-sesame")));

        Assert.Equal("Sample.Failed", clean.Code);
        Assert.DoesNotContain("open-sesame", JsonSerializer.Serialize(clean) + clean.In(Chinese), StringComparison.Ordinal);
    }

    [Fact]
    public void Hash_OfAPlan_ChangesWithArgumentsAndNotWithWording()
    {
        static string Hash(Message title) => new Plan(title, [], Samples.Spec("v1.34.3")).Hash();

        Assert.Equal(Hash(Failed(Full)), Hash(Failed(Full.WithText("No space is left."))));
        Assert.NotEqual(Hash(Failed(Full)), Hash(Failed(Untranslated)));
        Assert.NotEqual(Hash(Failed("h1")), Hash(Failed("h2")));
    }

    [Fact]
    public void In_Chinese_HasSpacesOnlyAroundNames()
    {
        Assert.Equal(
            "无法读取 h1 的主机信息：/a/离线 包",
            HostsMessages.AnswerInvalid(HostsMessages.Facts, "h1", "/a/离线 包").In(Chinese)
        );
        Assert.Equal("主机信息、h1 和 h2", Message.Join(", ", HostsMessages.Facts, ListMessages.And(["h1", "h2"])).In(Chinese));
    }

    [Fact]
    public void In_TemplateWithoutWords_TranslatesItsArgument() =>
        Assert.Equal("磁盘已满。", HostsMessages.ChoiceRangeInvalid(Full).In(Chinese));

    [Fact]
    public void In_LanguageWithoutTranslations_IsEnglish()
    {
        var message = "h1: " + Failed(Full);

        Assert.Equal(message.English, message.In(CultureInfo.GetCultureInfo("en-US")));
    }

    [Fact]
    public void Get_TimeOfAnotherZone_IsInUtc() =>
        Assert.Equal("until 2026-01-01 UTC", UpgradesMessages.ValidUntil(new(2026, 1, 2, 3, 0, 0, TimeSpan.FromHours(8))).English);

    [Theory]
    [InlineData("v1.20.2")]
    [InlineData("v1.34.3")]
    public async Task Plan_MadeForAChineseReader_IsStoredAndHashedTheSame(string version)
    {
        Task<(string Json, string Hash)> PlanAsync(CultureInfo language) =>
            Task.Run(() =>
            {
                CultureInfo.CurrentUICulture = language;
                var plan = CreateClusterPlan.Build(Samples.Input(version)) with { Stages = [.. Samples.BuildStages(version, 3)] };
                return (plan.ToJson(), plan.Hash());
            });

        Assert.Equal(await PlanAsync(Chinese), await PlanAsync(CultureInfo.InvariantCulture));
    }

    private static Message Failed(Message why) => Texts.Get([new[] { "h1", "{0}" }, 1.234, why]);

    private static Message Read(string json) => JsonSerializer.Deserialize<Message>(json)!;
}
