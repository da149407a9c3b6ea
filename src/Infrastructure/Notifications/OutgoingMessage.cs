using System.Globalization;
using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Infrastructure.Notifications;

/// <summary>A delivery on its way. Its texts are single, bounded lines, whatever a host or the receiver has put into them.</summary>
internal sealed record OutgoingMessage(NotificationChannel Channel, ChannelSecrets Secrets, Delivery Delivery)
{
    private const int ShortestToken = 8;

    public Notification News => Delivery.Notification;

    public string Title => Line(News.Title.In(Language), 300);

    /// <summary>The title after a word for mail filters, and for bots that require a keyword.</summary>
    public string Subject => $"[ClusterPanel] {Title}";

    public IEnumerable<string> Lines => News.Lines.Select(line => Line(Redactor.OfShapes.Clean(line).In(Language), 1000));

    public string? Link => Channel.PanelUrl.Length == 0 ? null : $"{new Uri(Channel.PanelUrl).AbsoluteUri.TrimEnd('/')}/{Page}";

    /// <summary>The time, because a delivery can be late, and the link.</summary>
    public string Footer => string.Create(CultureInfo.InvariantCulture, $"{News.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC\n{Link}").TrimEnd();

    private CultureInfo Language => Translations.Of(Channel.Language);

    private string Page =>
        News.DeploymentId is { } deployment ? $"deployments/{deployment}"
        : News.ClusterId is { } cluster ? $"clusters/{cluster}"
        : "notifications";

    /// <summary>The beginning of a text that fits into so many bytes of UTF-8.</summary>
    public static string Cut(string text, int bytes)
    {
        if (Encoding.UTF8.GetByteCount(text) <= bytes)
        {
            return text;
        }

        System.Text.Unicode.Utf8.FromUtf16(text, new byte[bytes - "…"u8.Length], out var fitting, out _);
        return text[..fitting] + "…";
    }

    /// <summary>What the receiver said, without secrets: error pages often repeat the URL, and any part of it can be the token.</summary>
    public string Quote(string answer)
    {
        List<string> secrets = [Secrets.Secret ?? "", Secrets.Password ?? ""];
        if (Secrets.Url is not null && new Uri(Secrets.Url) is var url)
        {
            var parts = url.PathAndQuery.Split('/', '?', '&', '=').Where(part => part.Length >= ShortestToken);
            secrets.AddRange([url.PathAndQuery, url.AbsolutePath, .. url.UserInfo.Split(':'), .. parts]);
        }

        return Line(new Redactor([.. secrets, .. secrets.Select(s => Uri.UnescapeDataString(s))]).Clean(answer), 300).TrimEnd('.');
    }

    private static string Line(string text, int bytes) =>
        string.Concat(Cut(text, bytes).EnumerateRunes().Select(r => r.ToString()).Select(c => InputText.IsPlain(c) ? c : " ")).Trim();
}
