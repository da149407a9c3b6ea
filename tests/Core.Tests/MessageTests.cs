using System.Globalization;
using System.Text.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests;

public sealed class MessageTests
{
    private static readonly MessageCatalog Texts = new("SampleMessages");
    private static readonly CultureInfo Chinese = CultureInfo.GetCultureInfo("zh-Hans");

    private static Message Full => Texts.Get();
    private static Message Untranslated => Texts.Get();

    [Fact]
    public void Json_JoinedAndNested_IsShownLaterInEitherLanguage()
    {
        var stored = Read(JsonSerializer.Serialize("1: " + Failed(Full) + " " + Untranslated));

        Assert.Equal("Sample.Failed", stored.Code);
        Assert.Equal("1: h1, {0} failed after 1.2 s: the disk is full. Only in English.", stored.English);
        Assert.Equal("1: 1.2 秒后 h1, {0} 失败：磁盘已满。 Only in English.", stored.In(Chinese));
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

    private static Message Failed(Message why) => Texts.Get([new[] { "h1", "{0}" }, 1.234, why]);

    private static Message Read(string json) => JsonSerializer.Deserialize<Message>(json)!;
}
