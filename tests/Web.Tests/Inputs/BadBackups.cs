namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Targets, schedules, imports, restores and adoptions.</summary>
internal static class BadBackups
{
    private static readonly ApiRequest Grant = ApiRequest.Post(
        "/clusters/{prod}/grants/eve",
        """{"role":"view","namespaces":["shop"]}"""
    ) with
    {
        Method = "PUT",
    };

    private const string Targets = "/backups/targets";

    private static readonly ApiRequest S3 = ApiRequest.Post(
        "",
        """{"endpoint":"https://a.invalid","bucket":"b","accessKey":"a","secretKey":"canary"}"""
    );

    private static readonly ApiRequest Sftp = ApiRequest.Post(
        "",
        $$"""{"host":"a.invalid","user":"a","password":"canary","hostKey":"{{MemoryFolder.HostKey}}"}"""
    );

    private static readonly ApiRequest Target = ApiRequest.Post(Targets, """{"name":"a"}""");
    private static readonly ApiRequest Schedule = new("PUT", "/clusters/{prod}/backups/schedule");

    private static readonly ApiRequest Import = ApiRequest.Post(
        "/backups/import",
        """{"file":"a.gpg","recoveryKey":"0123-4567-89AB-CDEF-GHJK-MNPQ-RSTV-WXYZ"}"""
    );

    public static IEnumerable<BadInput> Rows() =>
        [
            .. Each(Target.With("s3", S3.Json), "name", "null", "' '", "'disk'", @"'a\nb'", $"'{Nasty.Long(101)}'"),
            .. Each(Target, "s3", "null"),
            .. In(
                "s3",
                S3,
                "endpoint",
                "null",
                "'a.invalid'",
                "'https://a.invalid/bucket'",
                "'https://a:canary@a.invalid'",
                "'ftp://a.invalid'"
            ),
            .. In("s3", S3, "bucket", "null", "'a/b'", "'..'"),
            .. In("s3", S3, "prefix", "'a/../b'", "'a b'"),
            .. In("s3", S3, "region", "'a b'"),
            .. In("s3", S3, "accessKey", "null", @"'a\nb'"),
            .. In("s3", S3, "secretKey", "null", "''"),
            .. In("s3", S3, "authorities", "'text'"),
            .. In("sftp", Sftp, "host", "null", "'a.invalid:22'", "'sftp://a.invalid'"),
            .. In("sftp", Sftp, "port", "0", "65536"),
            .. In("sftp", Sftp, "user", "null", @"'a\u0000'"),
            .. In("sftp", Sftp, "folder", @"'a\nb'"),
            .. In("sftp", Sftp, "hostKey", "null", "'ssh-ed25519 AAAA'"),
            .. In("sftp", Sftp, "password", "null"),
            .. In("sftp", Sftp, "privateKey", "'canary'"),
            (Target.With("s3", S3.Json) with { Method = "PUT" }).At(Targets + "/{package}").Refused("change: no such target", 404),
            .. Each(Schedule, "cron", "'daily'", "'0 2 * *'", "'0 2 30 2 *'", "'* * * * * *'"),
            .. Each(Schedule, "timeZone", "''", "'Mars/Olympus'", "'../../etc/passwd'"),
            .. Each(Schedule, "targetId", "'{package}'"),
            .. Each(Schedule, "keepCount", "0", "1001"),
            .. Each(Schedule, "keepDays", "0", "3651"),
            Schedule.With("keepDays", "1").At("/clusters/{package}/backups/schedule").Refused("schedule: no such cluster", 404),
            .. Each(Import, "file", "null", "'../master.key'", "'/etc/passwd'", "'.hidden'"),
            .. Each(Import, "recoveryKey", "null", "'canary'"),
            .. Each(ApiRequest.Post("/clusters/{prod}/restore?dryRun=true"), "backup", "null", "'{package}'"),
            .. Each(ApiRequest.Post("/adoptions"), "name", "''", "'Old cluster'"),
            .. Each(ApiRequest.Post("/adoptions?dryRun=true"), "hosts", "null", "[]", "[null]", "['nowhere']"),
            .. Each(ApiRequest.Post("/adoptions/hosts"), "hostId", "null", "'{package}'"),
            .. Each(
                ApiRequest.Post("/backups/recovery-key/confirm"),
                "recoveryKey",
                "'not a key'",
                "'0123-4567-89AB-CDEF-0123-4567-89AB-CDEF'"
            ),
            .. Each(ApiRequest.Post("/backups/recovery-key/test"), "recoveryKey", "''", "'a canary'"),
            .. Each(ApiRequest.Post("/clusters/{prod}/kubeconfigs"), "role", "'admin'", "''"),
            .. Each(ApiRequest.Post("/clusters/{prod}/kubeconfigs"), "days", "0", "3651"),
            .. Each(ApiRequest.Post("/clusters/{prod}/kubeconfigs"), "server", "'evil.example'"),
            .. Each(ApiRequest.Post("/clusters/{prod}/kubeconfigs", """{"role":"view"}"""), "namespaces", "[]", "['Shop']", "[null]"),
            .. Each(Grant, "role", "'cluster-admin'", "'root'"),
            .. Each(Grant, "namespaces", "null", "['../shop']", "['']"),
            Grant.At("/clusters/{prod}/grants/nobody").Bad("grant: no such account", "account"),
            new ApiRequest("DELETE", "/clusters/{prod}/grants/eve").Refused("grant: none to remove", 404),
            new ApiRequest("DELETE", "/clusters/{prod}/kubeconfigs/{package}").Refused("revoke: no such kubeconfig", 404),
            ApiRequest.Get("/backups/{package}/file").Refused("download: no such backup", 404),
        ];

    private static IEnumerable<BadInput> Each(ApiRequest request, string field, params string[] values) =>
        values.Select(v => request.With(field, v.Replace('\'', '"')).Bad($"backups' {field}: {v}", field));

    private static IEnumerable<BadInput> In(string kind, ApiRequest settings, string field, params string[] values) =>
        Each(settings, field, values).Select(row => Target.With(kind, row.Request.Json).Bad(row.Name, $"{kind}.{field}"));
}
