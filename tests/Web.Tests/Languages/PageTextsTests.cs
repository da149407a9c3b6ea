using System.Globalization;
using Bunit;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Languages;

namespace ClusterPanel.Web.Tests.Languages;

public sealed class PageTextsTests : BunitContext
{
    [Theory]
    [InlineData("", "Delete {0}?", "Delete a{1}?")]
    [InlineData("zh-Hans", "Delete {0}?", "删除 a{1}？")]
    [InlineData("", "Reset@@state", "Reset")]
    [InlineData("zh-Hans", "Reset@@state", "已重置")]
    [InlineData("zh-Hans", "Untranslated {0}@@meaning", "Untranslated a{1}")]
    public async Task Text_InALanguage_IsTranslatedAndFilled(string language, string text, string expected) =>
        Assert.Equal(expected, await InAsync(language, () => PageTexts.T(text, "a{1}")));

    [Fact]
    public async Task Text_MessageAsArgument_HasTheSameLanguage() =>
        Assert.DoesNotMatch("[a-z]", await InAsync("zh-Hans", () => PageTexts.T("Accept: {0}", SessionMessages.Ended)));

    [Fact]
    public void Rich_MarkupInTheText_BecomesElements() =>
        Render(PageTexts.Rich("See [host {0}](/hosts/{0}), `a*b` and **this** [1].", 7))
            .MarkupMatches("""See <a href="/hosts/7">host 7</a>, <code>a*b</code> and <strong>this</strong> [1].""");

    [Fact]
    public void Rich_MarkupInAnArgument_StaysText()
    {
        const string Output = "<b>a</b> [b](/c) `d`";

        var text = Render(PageTexts.Rich("**{0}**", Output));

        Assert.Equal(Output, Assert.Single(text.FindAll("*")).TextContent);
    }

    // The language ends with the task.
    private static Task<string> InAsync(string language, Func<string> read) =>
        Task.Run(() =>
        {
            CultureInfo.CurrentUICulture = CultureInfo.GetCultureInfo(language);
            return read();
        });
}
