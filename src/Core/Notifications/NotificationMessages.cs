using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Notifications;

internal static class NotificationMessages
{
    private static readonly MessageCatalog Texts = new(nameof(NotificationMessages));

    public static Message TestTitle => Texts.Get();

    public static Message Test(string user, string channel) => Texts.Get([user, channel]);

    public static Message Event(string type) => Texts.Variant(type);

    public static Message DeploymentTitle(string type, Deployment deployment) =>
        Texts.Get([Event(type), deployment.Kind.Text(deployment.ClusterName)]);

    public static Message StartedBy(string user) => Texts.Get([user]);

    public static Message HealthTitle(HealthLevel level, string cluster) => Texts.Variant(level.ToString(), [cluster]);

    public static Message Began(DateTimeOffset since) => Texts.Get([since.UtcDateTime]);

    public static Message MoreFindings(int count) => Texts.Get([count]);

    public static Message Flapping(double minutes) => Texts.Get([minutes]);

    public static Message CertificatesTitle(string cluster) => Texts.Get([cluster]);

    // Errors.
    public static Message ChannelMissing => Texts.Get();
    public static Message ClustersEmpty => Texts.Get();
    public static Message AuthoritiesInvalid => Texts.Get();
    public static Message PanelUrlInvalid => Texts.Get();
    public static Message UrlInvalid => Texts.Get();
    public static Message UrlAgain => Texts.Get();
    public static Message MailMissing => Texts.Get();
    public static Message HostInvalid => Texts.Get();
    public static Message PortInvalid => Texts.Get();
    public static Message SenderInvalid => Texts.Get();
    public static Message UserInvalid => Texts.Get();
    public static Message PasswordInvalid => Texts.Get();
    public static Message PasswordAgain => Texts.Get();
    public static Message PasswordUnencrypted => Texts.Get();

    public static Message ClusterMissing(Guid id) => Texts.Get([id]);

    public static Message MinutesInvalid(int minutes, int days) => Texts.Get([minutes, days]);

    public static Message KindChanged(ChannelKind kind) => Texts.Get([kind]);

    public static Message FieldUnused(ChannelKind kind) => Texts.Get([kind]);

    public static Message NameInvalid(int longest) => Texts.Get([longest]);

    public static Message EventsInvalid(IEnumerable<string> events) => Texts.Get([events]);

    public static Message LanguageInvalid(IEnumerable<string> tags) => Texts.Get([tags]);

    public static Message SecretInvalid(int shortest) => Texts.Get([shortest]);

    public static Message RecipientsInvalid(int max) => Texts.Get([max]);

    // Parts of the audit log's entries.
    public static Message AuditedSecrets => Texts.Get();

    public static Message AuditedCluster(string name) => Texts.Get([name]);

    public static Message AuditedChannel(string name) => Texts.Get([name]);

    public static Message Until(DateTimeOffset end) => Texts.Get([end.UtcDateTime]);

    public static Message Audited(NotificationChannel channel, Dictionary<Guid, string> clusters) =>
        Texts.Get([channel.Name, channel.Kind, channel.Server])
        + (channel.Mail is { } mail ? Texts.Variant("Mail", [mail.Security, mail.From, mail.To]) : null)
        + (channel.Events is { } events ? Texts.Variant("Events", [events]) : null)
        + (channel.Clusters is { } ids ? Texts.Variant("Clusters", [ids.Select(id => clusters.GetValueOrDefault(id, $"{id}"))]) : null)
        + (channel.Language != "en" ? Texts.Variant("Language", [channel.Language]) : null)
        + (channel.PanelUrl.Length > 0 ? Texts.Variant("Links", [channel.PanelUrl]) : null)
        + (channel.Authorities.Length > 0 ? Texts.Variant("Authorities") : null);
}
