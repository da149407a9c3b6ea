using System.Text;
using System.Text.Json;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Infrastructure.Notifications;

/// <summary>Posts a message and judges the response.</summary>
internal static class WebhookSender
{
    private const int MaxBytesRead = 8192;

    // DingTalk and WeCom allow 20 messages a minute, and DingTalk then blocks the robot for ten minutes.
    private static readonly TimeSpan ChatPace = TimeSpan.FromSeconds(3.1);

    public static async Task<SendResult> SendAsync(
        SourceClient client,
        OutgoingMessage message,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var (kind, server) = (message.Channel.Kind, message.Channel.Server);
        using var request = WebhookRequests.Create(message, now);
        using var response = await client.SendAsync(request, cancellationToken);
        var status = (int)response.StatusCode;
        if (response.IsSuccessStatusCode && kind == ChannelKind.Webhook)
        {
            return new(DeliveryStatus.Delivered);
        }

        if (status is >= 300 and < 400)
        {
            return new(DeliveryStatus.Pending, DeliveryMessages.Redirected(server));
        }

        var body = await ReadAsync(response, cancellationToken);
        var code = Code(body, kind == ChannelKind.Feishu ? "code" : "errcode");
        // Slack says "ok", and services that imitate its format say other things.
        if (response.IsSuccessStatusCode && (kind == ChannelKind.Slack || code == 0))
        {
            return new(DeliveryStatus.Delivered, null, ChatPace);
        }

        var retry = response.Headers.RetryAfter;
        return new(
            status is 408 or 429 or > 501 || retry is not null || IsBusy(kind, code, body) ? DeliveryStatus.Pending : DeliveryStatus.Failed,
            DeliveryMessages.Refused(server, message.Quote($"HTTP {status} {body}")),
            retry?.Delta ?? retry?.Date - now ?? TimeSpan.Zero
        )
        {
            MayPass = status == 500,
        };
    }

    // -1 is "system busy". The others are limits of rate, concurrency and quota.
    private static bool IsBusy(ChannelKind kind, long? code, string body) =>
        kind switch
        {
            ChannelKind.DingTalk => code is -1 or 90030 or 130101 or 410100 or 660026,
            ChannelKind.WeCom => code is -1 or 45009 or 45033,
            // 9499 also stands for an invalid request.
            ChannelKind.Feishu => code == 11232 || (code == 9499 && body.Contains("too many request", StringComparison.OrdinalIgnoreCase)),
            _ => false,
        };

    private static async Task<string> ReadAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        var bytes = new byte[MaxBytesRead];
        await using var content = await response.Content.ReadAsStreamAsync(cancellationToken);
        return Encoding.UTF8.GetString(
            bytes,
            0,
            await content.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, cancellationToken)
        );
    }

    private static long? Code(string body, string name)
    {
        try
        {
            // The web defaults also read a number in quotes.
            return JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(body)?.TryGetValue(name, out var code) == true
                ? code.Deserialize<long>(JsonSerializerOptions.Web)
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
