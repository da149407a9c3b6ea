using System.Net;
using System.Text.RegularExpressions;

namespace ClusterPanel.Web.Tests.Hosting;

public sealed class FirstRunTests
{
    [Fact]
    public async Task Panel_NoDatabaseYet_CreatesItQuietly()
    {
        using var log = new Fakes.MemoryLog();
        await using var host = new PanelHost { Log = log };
        using var client = host.NewClient();

        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/healthz", Xunit.TestContext.Current.CancellationToken)).StatusCode);

        Assert.Empty(log.Lines);
    }

    [Fact]
    public async Task FirstPage_StylesAndScripts_AreCompressed()
    {
        var token = Xunit.TestContext.Current.CancellationToken;
        await using var host = new PanelHost();
        using var client = host.NewClient();
        var files = Regex.Matches(await client.GetStringAsync("/setup", token), @"[\w./]+\.(css|js)\b").Select(m => m.Value).ToList();
        client.DefaultRequestHeaders.Add("Accept-Encoding", "gzip");

        Assert.Contains(files, f => f.Contains("MudBlazor", StringComparison.Ordinal));
        await Assert.AllAsync(files, async f => Assert.Equal(["gzip"], (await client.GetAsync(f, token)).Content.Headers.ContentEncoding));
    }

    [Fact]
    public async Task Panel_NoUserYet_LeadsToSetupUntilThereIsOne()
    {
        var token = Xunit.TestContext.Current.CancellationToken;
        await using var host = new PanelHost();
        using var client = host.NewClient();
        Assert.Equal("/setup", (await client.GetAsync("/", token)).Headers.Location?.ToString());
        Assert.Equal("/setup", (await client.GetAsync("/login", token)).Headers.Location?.ToString());
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/healthz", token)).StatusCode);
        var code = await host.SetupCodeAsync(token);

        var wrong = await SetUpAsync(client, "AAAAA-BBBBB", PanelHost.Password, PanelHost.Password);
        Assert.Contains("Wrong setup code", await wrong.Content.ReadAsStringAsync(token), StringComparison.Ordinal);
        var different = await SetUpAsync(client, code!, PanelHost.Password, "another password");
        Assert.Contains("The passwords do not match", await different.Content.ReadAsStringAsync(token), StringComparison.Ordinal);
        var right = await SetUpAsync(client, code!, PanelHost.Password, PanelHost.Password);

        Assert.Equal(HttpStatusCode.Redirect, right.StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/", token)).StatusCode);
        using var other = host.NewClient();
        Assert.Equal("/", (await other.GetAsync("/setup", token)).Headers.Location?.ToString());

        Task<HttpResponseMessage> SetUpAsync(HttpClient sender, string setupCode, string password, string repeat) =>
            PanelHost.PostFormAsync(
                sender,
                "/setup",
                token,
                ("Input.Code", setupCode),
                ("Input.UserName", PanelHost.User),
                ("Input.Password", password),
                ("Input.Repeat", repeat)
            );
    }
}
