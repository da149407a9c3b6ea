namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A channel to store, with its secrets. In a change, a missing secret keeps the stored one.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Kind">Its format, which cannot be changed.</param>
/// <param name="Url">The webhook's URL, for all kinds but Email. It is a secret.</param>
/// <param name="Secret">Signs the requests of Webhook, DingTalk and Feishu. For a new Webhook, the panel creates one by default.</param>
/// <param name="Mail">For the kind Email.</param>
/// <param name="Events">
/// Any of health.changed, health.recovered, deployment.failed, deployment.succeeded, deployment.awaiting_approval,
/// certificates.expiring and panel.backup_failed. Default: all.
/// </param>
/// <param name="Clusters">IDs of clusters. Default: all.</param>
/// <param name="Authorities">More CAs to trust, in PEM.</param>
/// <param name="PanelUrl">The panel's address, for the links in messages. Default: no links.</param>
/// <param name="Language">The language of titles and lines: en or zh-Hans. Default: en.</param>
internal sealed record ChannelBody(
    string? Name,
    ChannelKind? Kind,
    string? Url,
    string? Secret,
    MailBody? Mail,
    IReadOnlyList<string?>? Events,
    IReadOnlyList<Guid>? Clusters,
    string? Authorities,
    string? PanelUrl,
    string? Language
)
{
    /// <summary>Does not contain the secrets.</summary>
    public override string ToString() => nameof(ChannelBody);
}

/// <summary>How e-mail is sent.</summary>
/// <param name="Host">The SMTP server.</param>
/// <param name="Port">Default: 587 with StartTls, 465 with Tls, otherwise 25.</param>
/// <param name="Security">Default: StartTls.</param>
/// <param name="User">The user, if the server needs one.</param>
/// <param name="Password">Its password.</param>
/// <param name="From">The sender's address.</param>
/// <param name="To">The recipients' addresses.</param>
internal sealed record MailBody(
    string? Host,
    int? Port,
    MailSecurity? Security,
    string? User,
    string? Password,
    string? From,
    IReadOnlyList<string?>? To
)
{
    /// <summary>Does not contain the password.</summary>
    public override string ToString() => nameof(MailBody);
}

/// <summary>A receiver of notifications.</summary>
/// <param name="Id">ID.</param>
/// <param name="Name">Its name.</param>
/// <param name="Kind">Its format.</param>
/// <param name="Server">Name and port of the receiving server.</param>
/// <param name="Mail">For the kind Email, otherwise null.</param>
/// <param name="Events">Its events, or null for all.</param>
/// <param name="Clusters">IDs of its clusters, or null for all.</param>
/// <param name="Authorities">More CAs to trust, in PEM.</param>
/// <param name="PanelUrl">The panel's address in links, or empty.</param>
/// <param name="Language">The language of titles and lines.</param>
/// <param name="NewSecret">The signing secret if this request has created it, otherwise null. It cannot be read again.</param>
internal sealed record ChannelAnswer(
    Guid Id,
    string Name,
    ChannelKind Kind,
    string Server,
    MailAnswer? Mail,
    IReadOnlyList<string>? Events,
    IReadOnlyList<Guid>? Clusters,
    string Authorities,
    string PanelUrl,
    string Language,
    string? NewSecret
);

/// <summary>How e-mail is sent, without the password.</summary>
/// <param name="Host">The SMTP server.</param>
/// <param name="Port">Its port, or null for the usual one.</param>
/// <param name="Security">The encryption.</param>
/// <param name="User">The user, or empty.</param>
/// <param name="From">The sender's address.</param>
/// <param name="To">The recipients' addresses.</param>
internal sealed record MailAnswer(string Host, int? Port, MailSecurity Security, string User, string From, IReadOnlyList<string> To);

/// <summary>One notification for one channel.</summary>
/// <param name="Id">The header webhook-id, or the beginning of the Message-ID.</param>
/// <param name="Type">The event, or "test".</param>
/// <param name="Title">The subject.</param>
/// <param name="Lines">The details.</param>
/// <param name="ClusterId">The cluster, or null.</param>
/// <param name="CreatedAt">When it was queued.</param>
/// <param name="Status">Whether it has arrived.</param>
/// <param name="Attempts">How many attempts have ended.</param>
/// <param name="AttemptedAt">When the last one ended, or null.</param>
/// <param name="Problem">What went wrong in it, or null.</param>
internal sealed record DeliveryAnswer(
    Guid Id,
    string Type,
    string Title,
    IReadOnlyList<string> Lines,
    Guid? ClusterId,
    DateTimeOffset CreatedAt,
    DeliveryStatus Status,
    int Attempts,
    DateTimeOffset? AttemptedAt,
    string? Problem
);

/// <summary>How long to mute a cluster.</summary>
/// <param name="Minutes">From now on; at most 30 days.</param>
internal sealed record MuteBody(int? Minutes);

/// <summary>The mute of a cluster.</summary>
/// <param name="Until">Its end, or null if the cluster is not muted.</param>
internal sealed record MuteAnswer(DateTimeOffset? Until);

/// <summary>The format of a channel.</summary>
internal enum ChannelKind
{
    Email,
    Webhook,
    Slack,
    DingTalk,
    WeCom,
    Feishu,
}

/// <summary>The encryption of SMTP.</summary>
internal enum MailSecurity
{
    StartTls,
    Tls,
    None,
}

/// <summary>The state of a delivery. Only a pending one is retried.</summary>
internal enum DeliveryStatus
{
    Pending,
    Delivered,
    Failed,
}
