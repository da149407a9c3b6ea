using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Notifications;

/// <summary>Validates a channel, and decides which stored secrets it may keep.</summary>
public static partial class ChannelRules
{
    /// <summary>The maximum number of characters in a name.</summary>
    public const int LongestName = 64;

    /// <summary>The maximum number of addresses of an e-mail.</summary>
    public const int MaxRecipients = 50;

    /// <summary>The minimum length of a signing secret.</summary>
    public const int ShortestKey = 16;

    private const int LongestText = 2048;
    private const int LongestAuthorities = 64 * 1024;

    /// <summary>The channel and its secrets as they are stored.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    internal static (NotificationChannel Channel, ChannelSecrets Secrets) Complete(
        NotificationChannel channel,
        ChannelSecrets entered,
        (NotificationChannel Channel, ChannelSecrets Secrets)? stored
    )
    {
        if (stored is { Channel.Kind: var kind } && kind != channel.Kind)
        {
            throw new InvalidInputException("kind", NotificationMessages.KindChanged(kind));
        }

        channel = channel with
        {
            Name = channel.Name.Trim(' '),
            Authorities = channel.Authorities.Trim(),
            PanelUrl = channel.PanelUrl.Trim(),
        };
        var secrets = new ChannelSecrets(Given(entered.Url?.Trim()), Given(entered.Secret?.Trim()), Given(entered.Password));
        if (stored is var (before, kept))
        {
            // Another server, or a CA that vouches for one, would get a secret that this user may never have known.
            var isSameWay = Way(before) == Way(channel);
            secrets = new(
                secrets.Url ?? (isSameWay ? kept.Url : null),
                // A bot's signature does not cover the text, so another server could use it.
                secrets.Secret
                    ?? (channel.Kind == ChannelKind.Webhook || (secrets.Url ?? kept.Url) == kept.Url ? kept.Secret : null),
                secrets.Password ?? (isSameWay ? kept.Password : null)
            );
        }

        var errors = new List<FieldError>();
        CheckCommon(errors, channel, secrets);
        if (channel is { Kind: ChannelKind.Email, Mail: { } mail })
        {
            CheckMail(errors, mail, secrets, stored?.Secrets.Password is not null);
        }
        else if (channel.Kind != ChannelKind.Email)
        {
            var isNeededAgain = stored is not null && secrets.Url is null;
            errors.Require(
                Web(secrets.Url) is not null,
                "url",
                isNeededAgain ? NotificationMessages.UrlAgain : NotificationMessages.UrlInvalid
            );
        }

        InvalidInputException.ThrowIfAny(errors);
        return (channel with { Server = Web(secrets.Url)?.Authority ?? $"{channel.Mail!.Host}:{channel.Mail.EffectivePort}" }, secrets);
    }

    private static void CheckCommon(List<FieldError> errors, NotificationChannel channel, ChannelSecrets secrets)
    {
        var (isMail, unused) = (channel.Kind == ChannelKind.Email, NotificationMessages.FieldUnused(channel.Kind));
        errors.Require(InputText.IsName(channel.Name, LongestName), "name", NotificationMessages.NameInvalid(LongestName));
        errors.Require(
            channel.Events is null || (channel.Events.Count > 0 && channel.Events.All(EventTypes.All.Contains)),
            "events",
            NotificationMessages.EventsInvalid(EventTypes.All)
        );
        errors.Require(Translations.Tags.Contains(channel.Language), "language", NotificationMessages.LanguageInvalid(Translations.Tags));
        errors.Require(channel.Clusters is not [], "clusters", NotificationMessages.ClustersEmpty);
        errors.Require(
            channel.Authorities == "" || AreCertificates(channel.Authorities),
            "authorities",
            NotificationMessages.AuthoritiesInvalid
        );
        errors.Require(
            channel.PanelUrl == "" || Web(channel.PanelUrl) is { UserInfo: "", Query: "", Fragment: "", AbsoluteUri.Length: <= 300 },
            "panelUrl",
            NotificationMessages.PanelUrlInvalid
        );
        errors.Require(isMail == channel.Mail is not null, "mail", isMail ? NotificationMessages.MailMissing : unused);
        errors.Require(!isMail || secrets.Url is null, "url", unused);
        if (secrets.Secret is { } secret)
        {
            var isValid = InputText.IsName(secret, LongestText) && ChannelSecrets.KeyOf(secret).Length >= ShortestKey;
            errors.Require(
                channel.CanSign && isValid,
                "secret",
                channel.CanSign ? NotificationMessages.SecretInvalid(ShortestKey) : unused
            );
        }
    }

    private static void CheckMail(List<FieldError> errors, MailSettings mail, ChannelSecrets secrets, bool hadPassword)
    {
        errors.Require(
            InputText.IsName(mail.Host, 253) && Uri.CheckHostName(mail.Host) != UriHostNameType.Unknown,
            "mail.host",
            NotificationMessages.HostInvalid
        );
        errors.Require(mail.EffectivePort is > 0 and <= ushort.MaxValue, "mail.port", NotificationMessages.PortInvalid);
        errors.Require(Address().IsMatch(mail.From), "mail.from", NotificationMessages.SenderInvalid);
        errors.Require(
            mail.To.Count is > 0 and <= MaxRecipients && mail.To.All(Address().IsMatch),
            "mail.to",
            NotificationMessages.RecipientsInvalid(MaxRecipients)
        );
        if (mail.User != "" || secrets.Password is not null)
        {
            errors.Require(InputText.IsName(mail.User, LongestText), "mail.user", NotificationMessages.UserInvalid);
            errors.Require(mail.Security != MailSecurity.None, "mail.security", NotificationMessages.PasswordUnencrypted);
            errors.Require(
                InputText.IsName(secrets.Password ?? "", LongestText),
                "mail.password",
                hadPassword && secrets.Password is null ? NotificationMessages.PasswordAgain : NotificationMessages.PasswordInvalid
            );
        }
    }

    private static void Require(this List<FieldError> errors, bool isValid, string field, Message message)
    {
        if (!isValid)
        {
            errors.Add(new(field, message));
        }
    }

    private static (string, string?, int?, string?) Way(NotificationChannel channel) =>
        (channel.Authorities, channel.Mail?.Host, channel.Mail?.EffectivePort, channel.Mail?.User);

    private static string? Given(string? text) => text is "" ? null : text;

    private static Uri? Web(string? text) =>
        InputText.IsName(text ?? "", LongestText)
        && Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", Host.Length: > 0 and <= 253 }
            ? url
            : null;

    private static bool AreCertificates(string pem)
    {
        try
        {
            var certificates = new X509Certificate2Collection();
            certificates.ImportFromPem(pem);
            // The page shows this text again.
            return certificates.Count > 0 && pem.Length <= LongestAuthorities && !pem.Contains("PRIVATE KEY", StringComparison.Ordinal);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    [GeneratedRegex(@"^(?=.{3,254}\z)[\w!#$%&'*+/=?^`{|}~-]+(\.[\w!#$%&'*+/=?^`{|}~-]+)*@[\w-]+(\.[\w-]+)*\z", RegexOptions.ECMAScript)]
    private static partial Regex Address();
}
