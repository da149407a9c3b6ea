namespace ClusterPanel.Core.Notifications;

/// <summary>A receiver of notifications, without its secrets.</summary>
/// <param name="Name">Unique among the channels.</param>
/// <param name="Kind">Never changes.</param>
public sealed record NotificationChannel(string Name, ChannelKind Kind)
{
    /// <summary>ID of the channel.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>The channel's <see cref="EventTypes"/>. Null stands for all, also those of later versions.</summary>
    public IReadOnlyList<string>? Events { get; init; }

    /// <summary>The clusters that the channel reports on. Null stands for all.</summary>
    public IReadOnlyList<Guid>? Clusters { get; init; }

    /// <summary>Name and port of the receiving server: all that is shown of a URL.</summary>
    public string Server { get; init; } = "";

    /// <summary>For <see cref="ChannelKind.Email"/>, otherwise null.</summary>
    public MailSettings? Mail { get; init; }

    /// <summary>CAs in PEM that are trusted beside those of the system, or empty.</summary>
    public string Authorities { get; init; } = "";

    /// <summary>The address under which readers reach the panel, or empty for messages without a link.</summary>
    public string PanelUrl { get; init; } = "";

    /// <summary>The language of its titles and lines: one of <see cref="Translations.Tags"/>.</summary>
    public string Language { get; init; } = "en";

    /// <summary>True if its format has a signature.</summary>
    public bool CanSign => Kind is ChannelKind.Webhook or ChannelKind.DingTalk or ChannelKind.Feishu;

    /// <summary>True if the channel has chosen this event and its cluster.</summary>
    public bool Wants(Notification news) =>
        (Events is null || Events.Contains(news.Type))
        && (Clusters is null || news.ClusterId is null || Clusters.Any(id => id == news.ClusterId));
}
