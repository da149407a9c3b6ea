namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Maintenance of the cluster "prod".</summary>
internal static class BadMaintenance
{
    public static readonly ApiRequest Maintain = ApiRequest.Post(
        "/clusters/{prod}/nodes/maintain",
        """{"planHash":"0","hosts":["worker1"],"restart":"IfNeeded","window":{"days":["Sunday"],"from":"01:00","to":"05:00"}}"""
    );
    public static readonly ApiRequest Cordon = ApiRequest.Post("/clusters/{prod}/nodes/worker1/cordon");

    public static IEnumerable<BadInput> Rows() =>
        [
            Maintain.With("accept", "[null]").Bad("maintenance: null to accept", "accept"),
            Maintain.With("hosts", "[]").Bad("maintained: none", "hosts"),
            Maintain.Without("hosts").Bad("maintained: missing", "hosts"),
            Maintain.With("hosts", "[null]").Bad("maintained: a null in it", "hosts"),
            Maintain.With("hosts", "[\"left1\"]").Bad("maintained: one that has left", "hosts"),
            Maintain.With("hosts", "[\"$(reboot)\"]").Bad("maintained: a command", "hosts"),
            Maintain.Without("restart").With("drain", "false").Bad("maintenance: nothing to do", "drain"),
            .. new[] { "0", "121", "1.5", "\"5\"" }.Select(m =>
                Maintain.With("drainMinutes", m).Bad($"maintenance, drain minutes: {m}", "drainMinutes")
            ),
            .. new[] { "0", "-1", "101", "\"2\"" }.Select(n =>
                Maintain.With("workersAtOnce", n).Bad($"maintenance, workers at once: {n}", "workersAtOnce")
            ),
            .. new[] { "0", "-1", "1001", "\"2\"" }.Select(n =>
                Maintain.With("maxUnavailable", n).Bad($"maintenance, unavailable nodes: {n}", "maxUnavailable")
            ),
            .. new[] { "\"Sometimes\"", "\"Never,Always\"", "1", "null" }.Select(r =>
                Maintain.With("restart", r).Bad($"maintenance, restart: {r}", "restart")
            ),
            .. Commands(),
            .. Windows(),
            Maintain.Without("planHash").Bad("maintenance: no hash", "planHash"),
            Maintain.With("reboot", "true").Bad("maintenance: a field that is not there", "reboot"),
            Maintain
                .At("/clusters/{half}/nodes/maintain")
                .With("hosts", "[\"half2\"]")
                .Refused("maintenance: of an incomplete cluster", 409),
            Cordon.At("/clusters/{prod}/nodes/h9/cordon").Bad("cordoned: an unknown name", "name"),
            Cordon.At("/clusters/{prod}/nodes/worker1%3breboot/cordon").Bad("cordoned: a semicolon", "name"),
            Cordon.At("/clusters/{half}/nodes/half2/cordon").Refused("cordoned: in a cluster that is not ready", 409),
        ];

    private static IEnumerable<BadInput> Commands() =>
        [
            .. new[] { "", " ", "a\0b", "a\u001b[2J", "CLUSTERPANEL_END", "true\nclusterpanel-end", Nasty.Long(4001) }.Select(
                (c, i) => Maintain.WithText("command", c).Bad($"command for hosts {i}", "command")
            ),
            Maintain.With("command", "[\"reboot\"]").Bad("command for hosts: a list", "command"),
            .. new[] { "0", "721", "\"30\"" }.Select(m =>
                Maintain.WithText("command", "true").With("commandMinutes", m).Bad($"command for hosts, minutes: {m}", "commandMinutes")
            ),
        ];

    private static IEnumerable<BadInput> Windows() =>
        new[]
        {
            "{}",
            "[]",
            "\"tonight\"",
            """{"days":[],"from":"01:00","to":"05:00"}""",
            """{"days":["Funday"],"from":"01:00","to":"05:00"}""",
            """{"days":["Sunday","Sunday"],"from":"01:00","to":"05:00"}""",
            """{"days":["Sunday"],"from":"25:00","to":"05:00"}""",
            """{"days":["Sunday"],"from":"01:00"}""",
            """{"days":["Sunday"],"from":"01:00","to":"05:00","timeZone":"../../etc/passwd"}""",
            """{"days":["Sunday"],"from":"01:00","to":"05:00","timeZone":"<script>"}""",
            """{"days":["Sunday"],"from":"01:00","to":"05:00","every":2}""",
        }.Select(w => Maintain.With("window", w).Bad($"maintenance window: {w}", "window"));
}
