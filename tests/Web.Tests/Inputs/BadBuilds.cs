namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Builds of packages, and their sources.</summary>
internal static class BadBuilds
{
    private static readonly ApiRequest Build = ApiRequest.Post("/packages/builds", """{"version":"1.34"}""");
    private static readonly ApiRequest Sources = new ApiRequest("PUT", "/packages/sources").With("mirrors", "[]");

    public static IEnumerable<BadInput> Rows() =>
        [
            .. Nasty.Hidden.In(Build, "version", "build's version"),
            .. Each(Build, "version", "null", "1.34", "'1.23'", "'latest'", "'1.34/../x'", "'2.30.0'"),
            .. Each(Build, "architecture", "''", "'riscv64'"),
            .. Each(Build, "basedOn", "'11111111-1111-1111-1111-111111111111'"),
            .. Each(Build, "podNetwork", "'cilium'", "'/etc/passwd'"),
            .. Each(Build, "podNetworkManifest", "''", "'a: ['", "'<html>'"),
            .. Each(Build, "addOns", "[null]", "['/etc/passwd']"),
            .. Each(Build, "addOnManifests", "{'../a':'kind: List'}", "{'a':null}", "{'a':'a: ['}"),
            .. Each(Build, "images", "[null]", "['a b']", "['../../etc:1']"),
            .. Each(Build, "versions", "[null]", "['runc']", "['helm=4.0.0']"),
            ApiRequest.Post("/packages/builds/{package}/retry").Refused("retry: no such build", 404),
            .. Each(Sources, "mirrors", "null", "[null]", "['files']", "['files=https://a:b@example.org']", "['dl.k8s.io/a=/etc/passwd']"),
            .. Each(Sources, "proxy", "'example.org:3128'", "'http://a:b@example.org'", "'file:///'"),
            .. Each(Sources, "noProxy", "[null]", "['10.0.0.0/8']"),
            .. Each(Sources, "authorities", "'text'", "'-----BEGIN CERTIFICATE-----AAAA-----END CERTIFICATE-----'"),
            .. Each(Sources, "credentials", "[null]", "[{'server':'a','user':'b'}]", "[{'server':'a/b','user':'b','password':'c'}]"),
        ];

    private static IEnumerable<BadInput> Each(ApiRequest request, string field, params string[] values) =>
        values.Select(v => request.With(field, v.Replace('\'', '"')).Bad($"build's {field}: {v}", field));
}
