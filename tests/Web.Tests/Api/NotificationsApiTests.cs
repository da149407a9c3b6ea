using System.Text.Json.Nodes;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Web.Tests.Hosting;

namespace ClusterPanel.Web.Tests.Api;

public sealed class NotificationsApiTests : IAsyncLifetime
{
    private const string Channels = "/notifications/channels";

    private readonly PanelHost _host = new()
    {
        Settings = new Dictionary<string, string> { ["Panel:LocalPackageServers:0"] = "127.0.0.1" },
    };
    private ApiClient _api = null!;

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _api = await ApiClient.OfAsync(_host, Role.Administrator);

    public ValueTask DisposeAsync()
    {
        _api.Dispose();
        return _host.DisposeAsync();
    }

    [Fact]
    public async Task Webhook_FromAddingToDeleting_IsAuditedAndShowsNoSecret()
    {
        await using var receiver = await WebhookReceiver.StartAsync(Stop);
        var url = receiver.Url.Replace("//", "//user:p%40ss@", StringComparison.Ordinal);
        var body = new
        {
            name = "ops",
            kind = "Webhook",
            url,
        };
        var added = (await _api.PostAsync(Channels, body)).Body;
        var (path, secret) = ($"{Channels}/{added.GetProperty("id")}", added.GetProperty("newSecret").GetString()!);
        Assert.Equal(409, (await _api.PostAsync(Channels, body)).Status);
        Assert.Equal(400, (await _api.SendAsync(HttpMethod.Put, path, body with { kind = "Slack" })).Status);
        Assert.Equal(200, (await _api.SendAsync(HttpMethod.Put, path, new { name = "on call", body.kind })).Status);

        Assert.Equal("Delivered", await TestAsync(path));
        Assert.Equal("Basic " + Convert.ToBase64String("user:p@ss"u8), Assert.Single(receiver.Posts).Headers["Authorization"]);
        receiver.Answer = WebhookReceiver.Says(404, $"{receiver.Url} {secret}");
        Assert.Equal("Failed", await TestAsync(path));

        foreach (var route in (string[])[Channels, path, $"{path}/deliveries", "/audit"])
        {
            var text = $"{(await _api.GetAsync(route)).Body}";
            Assert.Contains("on call", text, StringComparison.Ordinal);
            Assert.DoesNotMatch($"{WebhookReceiver.Token}|whsec_|p%40ss", text);
        }

        await _api.SendAsync(HttpMethod.Delete, path);
        Assert.Equal(404, (await _api.GetAsync(path)).Status);
        Assert.Matches("channel.delete.*channel.test.*channel.change.*channel.add", $"{(await _api.GetAsync("/audit")).Body}");
    }

    [Fact]
    public async Task Change_AnotherServer_DoesNotGetTheStoredSecrets()
    {
        await using var server = await SmtpServer.StartAsync(MailSecurity.StartTls, Stop);
        var (host, port, _, user, from, to) = server.Settings;
        var mail = new
        {
            host,
            port,
            user,
            from,
            to,
            password = "",
        };
        var body = new
        {
            name = "mail",
            kind = "Email",
            authorities = server.Certificate,
            mail,
        };
        var path = await AddAsync(body with { mail = mail with { password = SmtpServer.Password } });

        await NeedsAsync("mail.password", path, body with { mail = mail with { host = "localhost" } });
        await NeedsAsync("mail.password", path, body with { mail = mail with { port = null } });
        await NeedsAsync("mail.password", path, body with { authorities = "" });
        Assert.Equal(200, (await _api.SendAsync(HttpMethod.Put, path, body with { name = "other" })).Status);
        Assert.Equal("Delivered", await TestAsync(path));

        await using var receiver = await WebhookReceiver.StartAsync(Stop);
        var bot = new
        {
            name = "bot",
            kind = "Feishu",
            url = receiver.Url,
            secret = "a secret of the test",
        };
        path = await AddAsync(bot);
        await NeedsAsync(
            "url",
            path,
            new
            {
                bot.name,
                bot.kind,
                body.authorities,
            }
        );
        await _api.SendAsync(HttpMethod.Put, path, bot with { url = receiver.Url + "2", secret = "" });
        await TestAsync(path);
        Assert.Null(JsonNode.Parse(Assert.Single(receiver.Posts).Body)!["sign"]);
    }

    private async Task<string> AddAsync(object body) => $"{Channels}/{(await _api.PostAsync(Channels, body)).Body.GetProperty("id")}";

    private async Task<string> TestAsync(string path) => $"{(await _api.PostAsync($"{path}/test", null)).Body.GetProperty("status")}";

    private async Task NeedsAsync(string field, string path, object body) =>
        Assert.Matches("Again", $"{(await _api.SendAsync(HttpMethod.Put, path, body)).Body.GetProperty("errorCodes").GetProperty(field)}");
}
