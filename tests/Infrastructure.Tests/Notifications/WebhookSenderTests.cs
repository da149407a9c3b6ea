using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.AspNetCore.Http;

namespace ClusterPanel.Infrastructure.Tests.Notifications;

public sealed class WebhookSenderTests : SenderTests, IAsyncLifetime
{
    private const string Secret = "a secret of the test";

    private WebhookReceiver _receiver = null!;

    private WebhookPost Post => Assert.Single(_receiver.Posts);

    public async ValueTask InitializeAsync() => _receiver = await WebhookReceiver.StartAsync(Stop);

    public ValueTask DisposeAsync() => _receiver.DisposeAsync();

    [Theory]
    [InlineData("""{"Name":"ops","Kind":"Webhook"}""", "Health changed")]
    [InlineData("""{"Name":"ops","Kind":"Webhook","Language":"zh-Hans"}""", "健康")]
    public async Task Send_StoredChannel_HasOnlyItsTextsInItsLanguage(string stored, string text)
    {
        CultureInfo.CurrentUICulture = Translations.Chinese;
        News = News with { Title = EventTypes.Title(News.Type), Health = HealthLevel.Down };

        await SendAsync(JsonColumn<NotificationChannel>.Read(stored), new(_receiver.Url, Secret));

        Assert.Contains(text, Post.Text("data.title"), StringComparison.Ordinal);
        Assert.Equal(("health.changed", "Down"), (Post.Type, Post.Text("data.health")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Send_Webhook_IsSignedAsStandardWebhooksSays(bool hasPrefix)
    {
        var key = Encoding.UTF8.GetBytes(Secret);

        await SendAsync(ChannelKind.Webhook, hasPrefix ? "whsec_" + Convert.ToBase64String(key) : Secret);

        var signature = HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"{Id}.1777896000.{Post.Body}"));
        Assert.Equal(($"{Id}", "1777896000"), (Post.Headers["webhook-id"], Post.Headers["webhook-timestamp"]));
        Assert.Equal("v1," + Convert.ToBase64String(signature), Post.Headers["webhook-signature"]);
        Assert.Equal(("health.changed", "Blue is down"), (Post.Type, Post.Text("data.title")));
    }

    // Python's hmac has calculated the next two signatures.
    [Fact]
    public async Task Send_DingTalk_SignsInTheQuery()
    {
        await SendAsync(ChannelKind.DingTalk);

        Assert.Equal(
            $"?key={WebhookReceiver.Token}&timestamp=1777896000123&sign=2vOXYZz66QqBnzfwG0nND077EpLJmItIj%2BQokfM7P2s%3D",
            Post.Query
        );
    }

    [Fact]
    public async Task Send_Feishu_SignsInTheBody()
    {
        await SendAsync(ChannelKind.Feishu);

        Assert.Equal(("1777896000", "ygWNqA/hxYxo4msYbABsaBjLp6Y/cT8AE90FmTiJJtc="), (Post.Text("timestamp"), Post.Text("sign")));
    }

    [Theory]
    [InlineData(ChannelKind.Slack, "text")]
    [InlineData(ChannelKind.DingTalk, "text.content")]
    [InlineData(ChannelKind.WeCom, "text.content")]
    [InlineData(ChannelKind.Feishu, "content.text")]
    public async Task Send_LongTextWithMarkup_StaysTextAndFits(ChannelKind kind, string path)
    {
        News = News with { Lines = [.. Enumerable.Repeat<Message>("<!channel> <@all> <at user_id=\"all\"> [a](b)\r\u202e 节点😀", 200)] };

        await SendAsync(kind);

        var text = Post.Text(path);
        Assert.StartsWith("[ClusterPanel] Blue is down\n‹!channel›", text, StringComparison.Ordinal);
        Assert.EndsWith("…\n2026-05-04 12:00:00 UTC\nhttps://panel.example.org/notifications", text, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"[<>@\r\u202e\ufffd]|\]\(", text);
        Assert.InRange(Encoding.UTF8.GetByteCount(text), 2040, 2048);
    }

    [Theory]
    [InlineData(ChannelKind.Webhook, 202, "", DeliveryStatus.Delivered)]
    [InlineData(ChannelKind.Webhook, 503, "busy", DeliveryStatus.Pending)]
    [InlineData(ChannelKind.Webhook, 429, "busy", DeliveryStatus.Pending)]
    [InlineData(ChannelKind.Webhook, 401, "", DeliveryStatus.Failed)]
    [InlineData(ChannelKind.Slack, 200, "ok", DeliveryStatus.Delivered)]
    [InlineData(ChannelKind.Slack, 404, "no_service", DeliveryStatus.Failed)]
    [InlineData(ChannelKind.DingTalk, 200, """{"errcode":0,"errmsg":"ok"}""", DeliveryStatus.Delivered)]
    [InlineData(ChannelKind.DingTalk, 200, """{"errcode":"0"}""", DeliveryStatus.Delivered)]
    [InlineData(ChannelKind.DingTalk, 200, """{"errcode":310000,"errmsg":"sign not match"}""", DeliveryStatus.Failed)]
    [InlineData(ChannelKind.WeCom, 200, """{"errcode":0}""", DeliveryStatus.Delivered)]
    [InlineData(ChannelKind.WeCom, 200, """{"errcode":45009}""", DeliveryStatus.Pending)]
    [InlineData(ChannelKind.DingTalk, 200, """{"errcode":410100}""", DeliveryStatus.Pending)]
    [InlineData(ChannelKind.WeCom, 200, "<html>Sign in to the proxy", DeliveryStatus.Failed)]
    [InlineData(ChannelKind.Feishu, 200, """{"code":0,"msg":"success"}""", DeliveryStatus.Delivered)]
    [InlineData(ChannelKind.Feishu, 200, """{"code":19021}""", DeliveryStatus.Failed)]
    [InlineData(ChannelKind.Feishu, 400, """{"code":11232}""", DeliveryStatus.Pending)]
    [InlineData(ChannelKind.Feishu, 400, """{"code":9499,"msg":"too many request"}""", DeliveryStatus.Pending)]
    [InlineData(ChannelKind.Feishu, 400, """{"code":9499,"msg":"Bad Request"}""", DeliveryStatus.Failed)]
    [InlineData(ChannelKind.DingTalk, 200, """{"errcode":660026}""", DeliveryStatus.Pending)]
    public async Task Send_Response_IsJudgedByTheRulesOfItsKind(ChannelKind kind, int status, string body, DeliveryStatus expected)
    {
        _receiver.Answer = WebhookReceiver.Says(status, body);

        var result = await SendAsync(kind);

        Assert.Equal(expected, result.Status);
        Assert.Equal(expected != DeliveryStatus.Delivered, result.Problem?.English.Contains(body, StringComparison.Ordinal) == true);
    }

    [Fact]
    public async Task Send_LongErrorRepeatsTheUrl_IsQuotedWithoutIt()
    {
        _receiver.Answer = WebhookReceiver.Says(404, $"No {_receiver.Url}, nor\0{WebhookReceiver.Token} {new string('x', 100_000)}");

        var problem = (await SendAsync(ChannelKind.Webhook)).Problem!.English;

        Assert.DoesNotContain(WebhookReceiver.Token, problem, StringComparison.Ordinal);
        Assert.True(InputText.IsName(problem, 400), problem);
    }

    [Fact]
    public async Task Send_Redirect_IsNotFollowed()
    {
        _receiver.Answer = Results.Redirect("/other", preserveMethod: true).ExecuteAsync;

        Assert.Equal("Delivery.Redirected", (await SendAsync(ChannelKind.Webhook)).Problem?.Code);
        Assert.Single(_receiver.Posts);
    }

    [Fact]
    public async Task Send_LoopbackIsNotAllowed_DoesNotConnect()
    {
        Settings.LocalPackageServers.Clear();

        Assert.Equal("Delivery.AddressLocal", (await SendAsync(ChannelKind.Webhook)).Problem?.Code);
        Assert.Empty(_receiver.Posts);
    }

    [Fact]
    public async Task Send_ReceiverHangs_EndsBeforeItsClaim()
    {
        _receiver.Answer = WebhookReceiver.Hangs;
        var sending = SendAsync(ChannelKind.Webhook);
        await Eventually.TrueAsync(() => !_receiver.Posts.IsEmpty);

        Time.Advance(TimeSpan.FromSeconds(20));

        Assert.Equal("Delivery.Silent", (await sending).Problem?.Code);
    }

    private Task<SendResult> SendAsync(ChannelKind kind, string secret = Secret) =>
        SendAsync(new NotificationChannel("ops", kind) { PanelUrl = "https://panel.example.org" }, new(_receiver.Url, secret));
}
