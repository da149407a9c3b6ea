using System.Collections;
using System.Globalization;
using System.Resources;
using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Tests;

public sealed partial class ReaderZoneTests
{
    private static readonly DateTimeOffset Evening = new(2026, 12, 29, 21, 46, 42, TimeSpan.Zero);

    [Theory]
    [InlineData(480, "en", "Restore cluster c to its state of 2026-12-30 05:46:42 UTC+8")]
    [InlineData(-210, "en", "Restore cluster c to its state of 2026-12-29 18:16:42 UTC-03:30")]
    [InlineData(0, "en", "Restore cluster c to its state of 2026-12-29 21:46:42 UTC")]
    [InlineData(480, "zh-Hans", "将集群 c 恢复到 2026-12-30 05:46:42 UTC+8 的状态")]
    public void Message_WithADate_IsShownInTheZoneAndStoredInUtc(int minutes, string language, string shown)
    {
        Read(minutes, language);

        var stored = JsonSerializer.Deserialize<Message>(JsonSerializer.Serialize(BackupPlanMessages.Restore("c", Evening)))!;

        Assert.Equal(shown, stored.ToString());
        Assert.Equal("Restore cluster c to its state of 2026-12-29 21:46:42 UTC", stored.English);
    }

    [Theory]
    [InlineData("en", "since 05:46:42, until 05:51:42 UTC+8")]
    [InlineData("zh-Hans", "自 05:46:42 起，最迟到 05:51:42 UTC+8")]
    public void Message_WithinAnotherAndQuotingAHost_ConvertsOnlyItsOwnTimes(string language, string times)
    {
        Read(480, language);
        var wait = new Wait("etcd", TimeSpan.FromMinutes(5), "a slow disk");

        var shown = ("h1: " + EngineMessages.Waiting(wait, Evening, "failed since Tue 2026-12-29 21:40:00 UTC")).ToString();

        Assert.Contains(times, shown, StringComparison.Ordinal);
        Assert.DoesNotContain("21:46:42", shown, StringComparison.Ordinal);
        Assert.Contains("failed since Tue 2026-12-29 21:40:00 UTC", shown, StringComparison.Ordinal);
    }

    [Fact]
    public void Templates_WithATimeOfDayInUtc_HaveAFormatThatIsConverted()
    {
        var core = typeof(Message).Assembly;
        var formats = core.GetManifestResourceNames()
            .Where(name => name.EndsWith(".resources", StringComparison.Ordinal))
            .SelectMany(name => new ResourceReader(core.GetManifestResourceStream(name)!).Cast<DictionaryEntry>())
            .SelectMany(template => TimeInUtc().Matches($"{template.Value}"))
            .Select(found => found.Groups[1].Value);

        Assert.Equal(ReaderZone.Formats.Order(), formats.Distinct().Order());
    }

    [GeneratedRegex(@"\{[0-9]+:([^}]*HH[^}]*)\} UTC")]
    private static partial Regex TimeInUtc();

    private static void Read(int minutes, string language)
    {
        CultureInfo.CurrentUICulture = Translations.Of(language);
        ReaderZone.Current = TimeZoneInfo.CreateCustomTimeZone("reader", TimeSpan.FromMinutes(minutes), null, null);
    }
}
