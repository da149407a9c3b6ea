using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Infrastructure.Notifications;

/// <summary>The request that each kind of webhook expects. It is signed for each attempt, because signatures expire.</summary>
internal static class WebhookRequests
{
    // WeCom's limit for a text. Even with JSON's escapes, it stays below the 20 KB of DingTalk and Feishu.
    private const int MaxBytes = 2048;

    public static HttpRequestMessage Create(OutgoingMessage message, DateTimeOffset now) =>
        message.Channel.Kind switch
        {
            ChannelKind.Slack => Slack(message),
            ChannelKind.DingTalk => DingTalk(message, now.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture)),
            ChannelKind.WeCom => Post(message, RobotBody(message)),
            ChannelKind.Feishu => Feishu(message, Seconds(now)),
            _ => Standard(message, Seconds(now)),
        };

    private static HttpRequestMessage Standard(OutgoingMessage message, string timestamp)
    {
        var (id, news) = (message.Delivery.Id.ToString(), message.News);
        var data = new
        {
            title = message.Title,
            lines = message.Lines,
            cluster = news.Cluster,
            clusterId = news.ClusterId,
            health = news.Health?.ToString(),
            deploymentId = news.DeploymentId,
            url = message.Link,
        };
        var body = JsonSerializer.Serialize(
            new
            {
                id,
                type = news.Type,
                timestamp = news.At.UtcDateTime,
                data,
            }
        );
        var request = Post(message, body);
        request.Headers.Add("webhook-id", id);
        request.Headers.Add("webhook-timestamp", timestamp);
        request.Headers.Add("webhook-signature", "v1," + Sign(ChannelSecrets.KeyOf(message.Secrets.Secret!), $"{id}.{timestamp}.{body}"));
        return request;
    }

    private static HttpRequestMessage Slack(OutgoingMessage message)
    {
        var text = ChatText(message).Replace("&", "&amp;", StringComparison.Ordinal);
        return Post(
            message,
            JsonSerializer.Serialize(
                new
                {
                    text,
                    mrkdwn = false,
                    unfurl_links = false,
                    unfurl_media = false,
                }
            )
        );
    }

    private static HttpRequestMessage DingTalk(OutgoingMessage message, string timestamp)
    {
        var request = Post(message, RobotBody(message));
        if (message.Secrets.Secret is { } secret)
        {
            var sign = Uri.EscapeDataString(Sign(Encoding.UTF8.GetBytes(secret), $"{timestamp}\n{secret}"));
            var url = request.RequestUri!;
            request.RequestUri = new UriBuilder(url) { Query = $"{url.Query}&timestamp={timestamp}&sign={sign}".TrimStart('&') }.Uri;
        }

        return request;
    }

    private static HttpRequestMessage Feishu(OutgoingMessage message, string timestamp)
    {
        var body = new JsonObject
        {
            ["msg_type"] = "text",
            ["content"] = new JsonObject { ["text"] = ChatText(message) },
        };
        if (message.Secrets.Secret is { } secret)
        {
            // What DingTalk signs is the key here, and the signed text is empty.
            (body["timestamp"], body["sign"]) = (timestamp, Sign(Encoding.UTF8.GetBytes($"{timestamp}\n{secret}"), ""));
        }

        return Post(message, body.ToJsonString());
    }

    private static string RobotBody(OutgoingMessage message) =>
        JsonSerializer.Serialize(new { msgtype = "text", text = new { content = ChatText(message) } });

    // Even plain texts have mentions and links: <!channel>, <@all>, <at user_id="all">, @all, [name](url). Only Slack can escape them.
    private static string ChatText(OutgoingMessage message)
    {
        var text = string.Join('\n', message.Lines.Prepend(message.Subject))
            .Replace('<', '‹')
            .Replace('>', '›')
            .Replace('@', '＠')
            .Replace("](", "] (", StringComparison.Ordinal);
        var footer = "\n" + message.Footer;
        return OutgoingMessage.Cut(text, MaxBytes - Encoding.UTF8.GetByteCount(footer)) + footer;
    }

    private static HttpRequestMessage Post(OutgoingMessage message, string json)
    {
        var url = new Uri(message.Secrets.Url!);
        return new(HttpMethod.Post, new UriBuilder(url) { UserName = "", Password = "" }.Uri)
        {
            Content = new StringContent(json, Encoding.UTF8, "application/json"),
            Headers = { Authorization = Builder.Sources.SourceClient.UserOf(url) },
        };
    }

    private static string Seconds(DateTimeOffset time) => time.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);

    private static string Sign(byte[] key, string text) => Convert.ToBase64String(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text)));
}
