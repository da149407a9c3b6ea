namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Channels and mutes.</summary>
internal static class BadNotifications
{
    private const string Channels = "/notifications/channels";

    private static readonly ApiRequest Hook = ApiRequest.Post(
        Channels,
        """{"name":"a","kind":"Webhook","url":"https://a.invalid/canary"}"""
    );
    private static readonly ApiRequest Email = Hook.Without("url").WithText("kind", "Email");
    private static readonly ApiRequest Mail = ApiRequest.Post(
        "",
        """{"host":"a.invalid","user":"a","password":"canary","from":"a@b","to":["a@b"]}"""
    );
    private static readonly ApiRequest Mute = new("PUT", "/clusters/{prod}/mute");

    public static IEnumerable<BadInput> Rows() =>
        [
            .. Nasty.Hidden.In(Hook, "name", "channel's name"),
            .. Each(Hook, "name", "null", "' '", $"'{Nasty.Long(65)}'"),
            .. Each(Hook, "kind", "null", "'Pager'"),
            .. Each(Hook, "url", "null", "'a.invalid/canary'", "'file:///canary'", @"'https://a.invalid/canary\nb'"),
            .. Each(Hook, "secret", "'canary'", "'whsec_canary-is-not-in-base-64!'"),
            .. Each(Hook.WithText("kind", "Slack"), "secret", "'canary that Slack does not use'"),
            .. Each(Hook, "events", "[]", "[null]", "['health']"),
            .. Each(Hook, "clusters", "[]", "['{package}']"),
            .. Each(Hook, "authorities", "'text'", "'-----BEGIN CERTIFICATE-----AAAA-----END CERTIFICATE-----'"),
            .. Each(Hook, "panelUrl", "'panel'", "'https://a:canary@a.invalid'"),
            .. Each(Hook, "language", "''", "'de'"),
            .. Each(Hook, "mail", "{}"),
            .. Each(Email, "mail", "null"),
            .. InMail("host", "null", "'a.invalid:25'", "'smtp://a.invalid'"),
            .. InMail("port", "0", "65536"),
            .. InMail("security", "'None'"),
            .. InMail("user", "null", @"'a\u0000'"),
            .. InMail("password", "null", @"'canary\n'"),
            .. InMail("from", "null", "'a'", @"'a@b\r\nBcc: c@d'", @"'a@b\n'"),
            .. InMail("to", "[]", "[null]", "['a@b, c@d']"),
            (Hook with { Method = "PUT" }).At(Channels + "/{package}").Refused("change: no such channel", 404),
            ApiRequest.Post(Channels + "/{package}/test").Refused("test: no such channel", 404),
            ApiRequest.Get(Channels + "/{package}/deliveries").Refused("deliveries: no such channel", 404),
            .. Each(Mute, "minutes", "null", "0", "-1", "43201", "'1h'"),
            Mute.With("minutes", "1").At("/clusters/{package}/mute").Refused("mute: no such cluster", 404),
        ];

    private static IEnumerable<BadInput> Each(ApiRequest request, string field, params string[] values) =>
        values.Select(v => request.With(field, v.Replace('\'', '"')).Bad($"notifications' {field}: {v}", field));

    private static IEnumerable<BadInput> InMail(string field, params string[] values) =>
        Each(Mail, field, values).Select(row => Email.With("mail", row.Request.Json).Bad(row.Name, $"mail.{field}"));
}
