using ClusterPanel.Core.Notifications;
using MimeKit;

namespace ClusterPanel.Infrastructure.Tests.Notifications;

public sealed class MailSenderTests : SenderTests
{
    private static readonly ChannelSecrets Password = new(Password: SmtpServer.Password);

    [Theory]
    [InlineData(MailSecurity.StartTls)]
    [InlineData(MailSecurity.Tls)]
    [InlineData(MailSecurity.None)]
    public async Task Send_TextWithLineBreaks_ArrivesAsPlainText(MailSecurity security)
    {
        await using var server = await SmtpServer.StartAsync(security, Stop);
        News = News with { Title = "节点\r\nBcc: other@example.org", Lines = [".", "<b>节点</b>"] };

        var result = await SendAsync(Channel(server), security == MailSecurity.None ? new() : Password);

        Assert.Equal(new(DeliveryStatus.Delivered), result);
        using var mail = await MimeMessage.LoadAsync(Assert.Single(server.Mails), Stop);
        Assert.Equal("[ClusterPanel] 节点  Bcc: other@example.org", mail.Subject);
        Assert.Equal(("ops@example.org", $"{Id}@example.org"), (mail.Headers["X-Envelope-To"], mail.MessageId));
        Assert.Equal(".\n\n<b>节点</b>\n\n2026-05-04 12:00:00 UTC\n", mail.TextBody);
    }

    [Fact]
    public async Task Send_WrongSettings_SendsNothingAndSaysWhy()
    {
        await using var server = await SmtpServer.StartAsync(MailSecurity.StartTls, Stop);
        await using var plain = await SmtpServer.StartAsync(MailSecurity.None, Stop);
        var good = Channel(server);

        await FailsAsync(good, new(Password: "wrong"), "refused the authentication: 535");
        await FailsAsync(good, new(), "Authentication required");
        await FailsAsync(good with { Authorities = "" }, Password, "self.signed.*private CA");
        await FailsAsync(good with { Mail = server.Settings with { Host = "localhost" } }, Password, "NameMismatch");
        await FailsAsync(good with { Mail = plain.Settings with { Security = MailSecurity.StartTls } }, Password, "STARTTLS");
        await FailsAsync(good with { Mail = server.Settings with { To = ["gone@example.org"] } }, Password, "550 No such user");
        await FailsAsync(good with { Mail = server.Settings with { To = ["a@example.org", "later@example.org"] } }, Password, "451");
        Settings.LocalPackageServers.Clear();
        await FailsAsync(good, Password, "Panel:LocalPackageServers");

        Assert.Empty(server.Mails.Concat(plain.Mails));
    }

    [Fact]
    public async Task Send_OneRecipientIsRefusedOrDeferredForLong_ReachesTheOthers()
    {
        await using var server = await SmtpServer.StartAsync(MailSecurity.StartTls, Stop);
        var channel = Channel(server) with { Mail = server.Settings with { To = ["gone@example.org", "ops@example.org"] } };

        var partly = await SendAsync(channel, Password);
        Attempts = 3;
        await SendAsync(channel with { Mail = server.Settings with { To = ["later@example.org", "ops@example.org"] } }, Password);
        News = News with { Title = "SPAM" };
        var refused = await SendAsync(channel, Password);

        Assert.Equal((DeliveryStatus.Delivered, "Delivery.RecipientsRefused"), (partly.Status, partly.Problem?.Code));
        Assert.Equal(DeliveryStatus.Failed, refused.Status);
        Assert.Equal(2, server.Mails.Count);
    }

    private static NotificationChannel Channel(SmtpServer server) =>
        new("ops", ChannelKind.Email) { Mail = server.Settings, Authorities = server.Certificate };

    private async Task FailsAsync(NotificationChannel channel, ChannelSecrets secrets, string pattern)
    {
        var result = await SendAsync(channel, secrets);
        Assert.Equal(DeliveryStatus.Pending, result.Status);
        Assert.Matches(pattern, result.Problem!.English);
    }
}
