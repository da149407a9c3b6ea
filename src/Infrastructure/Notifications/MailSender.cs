using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core.Notifications;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace ClusterPanel.Infrastructure.Notifications;

internal static class MailSender
{
    public static async Task<SendResult> SendAsync(
        SourceClient client,
        X509ChainPolicy? trust,
        OutgoingMessage message,
        CancellationToken cancellationToken
    )
    {
        var (settings, server) = (message.Channel.Mail!, message.Channel.Server);
        var security = settings.Security switch
        {
            MailSecurity.None => SecureSocketOptions.None,
            MailSecurity.Tls => SecureSocketOptions.SslOnConnect,
            _ => SecureSocketOptions.StartTls,
        };
        using var mail = Compose(settings, message);
        var request = new Request(mail, message.Delivery.IsStuck);
        await using var connection = await client.ConnectAsync(settings.Host, settings.EffectivePort, cancellationToken);
        using var smtp = new Session(trust) { ServerCertificateValidationCallback = Verify };
        try
        {
            await smtp.ConnectAsync(connection, settings.Host, settings.EffectivePort, security, cancellationToken);
            if (message.Secrets.Password is { } password)
            {
                await smtp.AuthenticateAsync(settings.User, password, cancellationToken);
            }

            await smtp.SendAsync(request, cancellationToken);
            await smtp.DisconnectAsync(quit: true, cancellationToken);
            var remark = request.Refused.Count > 0 ? DeliveryMessages.RecipientsRefused(server, request.Refused) : null;
            return new(DeliveryStatus.Delivered, remark);
        }
        catch (Exception e) when (e is AuthenticationException or MailKit.ServiceNotAuthenticatedException)
        {
            return new(DeliveryStatus.Pending, DeliveryMessages.UserRefused(server, message.Quote(e.Message)));
        }
        catch (SmtpCommandException e)
        {
            var status = e.ErrorCode == SmtpErrorCode.MessageNotAccepted ? DeliveryStatus.Failed : DeliveryStatus.Pending;
            var answer = message.Quote($"{(int)e.StatusCode} {e.Message}");
            return new(status, DeliveryMessages.Refused(server, answer));
        }
    }

    private static MimeMessage Compose(MailSettings settings, OutgoingMessage message)
    {
        var from = new MailboxAddress("ClusterPanel", settings.From);
        var mail = new MimeMessage
        {
            From = { from },
            Subject = message.Subject,
            Date = message.Delivery.CreatedAt,
            MessageId = $"{message.Delivery.Id}@{from.Domain}",
            // RFC 3834: no out-of-office replies.
            Headers = { { "Auto-Submitted", "auto-generated" } },
            Body = new TextPart("plain") { Text = string.Join("\n\n", message.Lines.Append(message.Footer)) },
        };
        mail.To.AddRange(settings.To.Distinct(StringComparer.OrdinalIgnoreCase).Select(to => new MailboxAddress("", to)));
        return mail;
    }

    // With false, the error would only say that a callback has rejected the certificate.
    private static bool Verify(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors) =>
        errors == SslPolicyErrors.None
            ? true
            : throw new System.Security.Authentication.AuthenticationException(
                chain?.ChainStatus is [var fault, ..] ? fault.StatusInformation : errors.ToString()
            );

    private sealed class Session(X509ChainPolicy? trust) : SmtpClient
    {
        // Certificates are checked as for HTTPS. MailKit's own need revocation lists, which a panel without internet cannot fetch.
        protected override SslClientAuthenticationOptions GetSslClientAuthenticationOptions(
            string host,
            RemoteCertificateValidationCallback remoteCertificateValidationCallback
        ) => new() { TargetHost = host, CertificateChainPolicy = trust };
    }

    private sealed class Request(MimeMessage mail, bool isStuck) : SmtpSendRequest(mail)
    {
        public List<string> Refused { get; } = [];

        // The closed or full mailbox of one colleague must not silence the channel for all others.
        public override void OnRecipientNotAccepted(MailboxAddress mailbox, SmtpResponse response)
        {
            Refused.Add(mailbox.Address);
            if (((int)response.StatusCode < 500 && !isStuck) || Refused.Count == Message.To.Count)
            {
                base.OnRecipientNotAccepted(mailbox, response);
            }
        }
    }
}
