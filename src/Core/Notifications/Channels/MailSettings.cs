namespace ClusterPanel.Core.Notifications;

/// <summary>How e-mail is sent.</summary>
/// <param name="Host">Name or address of the SMTP server.</param>
/// <param name="Port">Its port, or null for the usual one.</param>
/// <param name="User">The user, or empty for a server that needs none.</param>
/// <param name="From">The sender's address.</param>
/// <param name="To">The recipients' addresses.</param>
public sealed record MailSettings(string Host, int? Port, MailSecurity Security, string User, string From, IReadOnlyList<string> To)
{
    /// <summary>The port to connect to.</summary>
    public int EffectivePort =>
        Port
        ?? Security switch
        {
            MailSecurity.StartTls => 587,
            MailSecurity.Tls => 465,
            _ => 25,
        };
}

/// <summary>The encryption of SMTP. Databases contain these names.</summary>
public enum MailSecurity
{
    /// <summary>STARTTLS. A server that does not offer it gets nothing.</summary>
    StartTls,

    /// <summary>TLS from the first byte.</summary>
    Tls,

    /// <summary>No encryption, for a relay that needs no password.</summary>
    None,
}
