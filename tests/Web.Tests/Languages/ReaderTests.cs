using System.Net;
using ClusterPanel.Core;
using ClusterPanel.Web.Languages;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;

namespace ClusterPanel.Web.Tests.Languages;

public sealed class ReaderTests(PanelHost host) : IClassFixture<PanelHost>
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "", false)]
    [InlineData(";;q=,", "", false)]
    [InlineData("zh-CN,zh;q=0.9,en;q=0.8", "", true)]
    [InlineData("en-US,zh;q=0.9", "", false)]
    [InlineData("de,en;q=0.2,ZH;q=0.5", "", true)]
    [InlineData("zh;q=0", "", false)]
    [InlineData("zh-CN", "language=en", false)]
    [InlineData("en", "language=zh-Hans", true)]
    [InlineData("zh-CN", "language=xx", true)]
    public void Language_OfARequest_IsTheChosenOrElseTheBrowsers(string accepted, string cookie, bool isChinese)
    {
        var request = new DefaultHttpContext().Request;
        (request.Headers.AcceptLanguage, request.Headers.Cookie) = (accepted, cookie);

        Assert.Equal(isChinese ? "zh-Hans" : "", Language.Of(request).Name);
    }

    [Theory]
    [InlineData("Asia/Shanghai|480", 480)]
    [InlineData("Unknown/Place|-210", -210)]
    [InlineData("Unknown/Place|9999", 0)]
    [InlineData("Asia|x", 0)]
    [InlineData("|60", 0)]
    [InlineData("", 0)]
    public async Task Zone_OfTheCookie_AppliesOnlyToItsRequest(string cookie, int minutes)
    {
        var context = new DefaultHttpContext();
        context.Request.Headers.Cookie = $"zone={Uri.EscapeDataString(cookie)}";
        TimeZoneInfo? zone = null;

        await Reader.ServeAsync(context, _ =>
        {
            zone = ReaderZone.Current;
            return Task.CompletedTask;
        });

        Assert.Equal(TimeSpan.FromMinutes(minutes), zone?.BaseUtcOffset);
        Assert.Equal(TimeZoneInfo.Utc, ReaderZone.Current);
    }

    [Theory]
    [InlineData("http", "zh-CN", "theme=dark")]
    [InlineData("https", "en", "language=zh-Hans")]
    public async Task Refusal_ForAChineseReader_IsChineseOnThePageAndEnglishInTheApi(string scheme, string accepted, string cookie)
    {
        var code = (await host.SetupCodeAsync(Stop))!;
        var address = new Uri($"{scheme}://localhost");
        using var cookies = new CookieContainerHandler();
        cookies.Container.SetCookies(address, cookie);
        using var client = host.CreateDefaultClient(address, cookies);
        client.DefaultRequestHeaders.Add("Accept-Language", accepted);

        var page = await PanelHost.PostFormAsync(
            client,
            "/setup",
            Stop,
            ("Input.Code", code),
            ("Input.UserName", "li"),
            ("Input.Password", "short"),
            ("Input.Repeat", "short")
        );
        var api = await client.PostAsJsonAsync(
            "/api/v1/setup",
            new
            {
                code,
                userName = "li",
                password = "short",
            },
            Stop
        );

        Assert.Matches(
            "(?s)<html lang=\"zh-Hans\".*密码至少需要 12 个字符",
            WebUtility.HtmlDecode(await page.Content.ReadAsStringAsync(Stop))
        );
        Assert.Contains("Passwords must be at least 12 characters.", await api.Content.ReadAsStringAsync(Stop), StringComparison.Ordinal);
    }
}
