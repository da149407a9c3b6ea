namespace ClusterPanel.Core.Notifications;

/// <summary>The format of a channel. Databases contain these names.</summary>
public enum ChannelKind
{
    /// <summary>Plain text by SMTP.</summary>
    Email,

    /// <summary>JSON, signed as Standard Webhooks specifies.</summary>
    Webhook,

    /// <summary>An incoming webhook of Slack.</summary>
    Slack,

    /// <summary>A custom robot of DingTalk.</summary>
    DingTalk,

    /// <summary>A group robot of WeCom.</summary>
    WeCom,

    /// <summary>A custom bot of Feishu or Lark.</summary>
    Feishu,
}
