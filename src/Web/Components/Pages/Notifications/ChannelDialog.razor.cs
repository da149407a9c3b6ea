using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Languages;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Notifications;

public sealed partial class ChannelDialog
{
    private static readonly string[] Fields = ["name", "language", "url", "secret", "panelUrl", "authorities"];
    private static readonly string[] MailFields = ["host", "security", "port", "user", "password", "from", "to"];

    private readonly FieldErrors _errors = new();
    private NotificationChannel _channel = new("", ChannelKind.Email);
    private HashSet<string> _events = [];
    private HashSet<Guid> _chosen = [];
    private bool _allClusters;
    private string? _name;
    private string? _language;
    private string? _url;
    private string? _secret;
    private string? _host;
    private int? _port;
    private string? _security = nameof(MailSecurity.StartTls);
    private string? _user;
    private string? _password;
    private string? _from;
    private string? _to;
    private string? _panelUrl;
    private string? _authorities;
    private string? _newSecret;
    private bool _busy;

    /// <summary>The channel to change, or null to add one.</summary>
    [Parameter]
    public NotificationChannel? Stored { get; set; }

    [Parameter]
    public IReadOnlyList<Cluster> Clusters { get; set; } = [];

    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    [Inject]
    public required ChannelService Channels { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    private static string Kept => T("Leave it empty to keep the stored one.");

    private MailSettings Mail =>
        new(
            _host?.Trim() ?? "",
            _port,
            Enum.GetValues<MailSecurity>().FirstOrDefault(s => s.ToString() == _security),
            _user?.Trim() ?? "",
            _from?.Trim() ?? "",
            (_to ?? "").Split([',', ';', ' ', '，', '；'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        );

    private string UrlHint =>
        _channel.Kind switch
        {
            _ when Stored is not null => Kept,
            ChannelKind.Slack => T("Of an incoming webhook: https://hooks.slack.com/services/…"),
            ChannelKind.DingTalk => T("Of the group's custom robot: https://oapi.dingtalk.com/robot/send?access_token=…"),
            ChannelKind.WeCom => T("Of the group's robot: https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=…"),
            ChannelKind.Feishu => T("Of the group's custom bot: https://open.feishu.cn/open-apis/bot/v2/hook/…"),
            _ => T("The panel posts JSON to it. It stores the URL encrypted, and shows only its server."),
        };

    private string SecretHint =>
        T("At least {0} characters.", ChannelRules.ShortestKey)
        + " "
        + (_channel.Kind, Stored) switch
        {
            (ChannelKind.Webhook, null) => T("Without one, the panel creates a secret and shows it once."),
            (ChannelKind.Webhook, _) => Kept,
            (_, null) => T("From the bot's security settings. If the bot requires a keyword instead, give it ClusterPanel."),
            _ => T("Leave it empty to keep the stored one. With another URL, enter it again."),
        };

    internal static string Title(ChannelKind kind) =>
        kind switch
        {
            ChannelKind.Email => T("E-mail"),
            ChannelKind.DingTalk => T("DingTalk"),
            ChannelKind.WeCom => T("WeCom"),
            ChannelKind.Feishu => T("Feishu"),
            _ => kind.ToString(),
        };

    internal static string LanguageName(string tag) => tag == Translations.ChineseTag ? T("Simplified Chinese") : T("English");

    protected override void OnInitialized()
    {
        _channel = Stored ?? _channel with { PanelUrl = Navigation.BaseUri };
        (_name, _panelUrl, _authorities) = (_channel.Name, _channel.PanelUrl, _channel.Authorities);
        _language = Stored is null && Language.IsChinese ? Translations.ChineseTag : _channel.Language;
        _events = [.. _channel.Events ?? EventTypes.All];
        _chosen = [.. Clusters.Select(c => c.Id).Intersect(_channel.Clusters ?? [])];
        _allClusters = _channel.Clusters is null;
        if (_channel.Mail is { } mail)
        {
            (_host, _port, _security) = (mail.Host, mail.Port, mail.Security.ToString());
            (_user, _from, _to) = (mail.User, mail.From, string.Join(", ", mail.To));
        }
    }

    // The fields of secrets are empty afterwards, so their values go too.
    private void ChooseKind(string? kind)
    {
        _channel = _channel with { Kind = Enum.GetValues<ChannelKind>().FirstOrDefault(k => k.ToString() == kind) };
        (_url, _secret, _password) = (null, null, null);
        _errors.Clear();
    }

    private async Task SaveAsync()
    {
        if (_busy || _newSecret is not null)
        {
            return;
        }

        _busy = true;
        _errors.Clear();
        var secrets = new ChannelSecrets(_url, _secret, _password);
        var channel = _channel with
        {
            Name = _name ?? "",
            Language = _language ?? "",
            Mail = _channel.Kind == ChannelKind.Email ? Mail : null,
            Events = _events.SetEquals(EventTypes.All) ? null : [.. EventTypes.All.Where(_events.Contains)],
            Clusters = _allClusters ? null : [.. _chosen],
            PanelUrl = _panelUrl ?? "",
            Authorities = _authorities ?? "",
        };
        try
        {
            if (Stored is null)
            {
                (_, _newSecret) = await Channels.AddAsync(channel, secrets, CancellationToken.None);
            }
            else
            {
                OpenedForm.ThrowIfChanged(
                    Stored,
                    (await Channels.ListAsync(CancellationToken.None)).FirstOrDefault(c => c.Id == Stored.Id)
                );
                await Channels.ChangeAsync(channel, secrets, CancellationToken.None);
            }

            if (_newSecret is null)
            {
                Dialog.Close();
            }
        }
        catch (InvalidInputException e)
        {
            _errors.Set(e.Errors, [.. Fields, .. MailFields.Select(f => $"mail.{f}")]);
        }
        catch (Exception e) when (e is RefusedException or NotFoundException)
        {
            _errors.SetGeneral(e.Reason.ToString());
        }
        finally
        {
            _busy = false;
        }
    }
}
