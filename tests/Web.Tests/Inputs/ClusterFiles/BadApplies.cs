namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Requests with cluster files. <c>FileComparerTests</c> have the errors within a file.</summary>
internal static class BadApplies
{
    public static string File(string spec, string name = "prod") =>
        $"apiVersion: clusterpanel/v1\nkind: Cluster\nmetadata:\n  name: {name}\nspec: {{{spec}}}\n";

    public static IEnumerable<BadInput> Rows() =>
        [
            ApiRequest.Post("/applies/diff").Bad("apply: no file", "file"),
            Post("/diff", "").WithText("file", "a:\n\tb").Bad("apply: a tab", "file"),
            Post("/diff", "").WithText("continues", "{package}").Bad("apply: a file and an apply", "file"),
            Post("/diff", "ssh: {password: canary}").Bad("apply: a password", "spec.ssh.password"),
            Post("/diff", "workers: [half1]").Bad("apply: a host of another cluster", "spec.workers[0]"),
            Post("/diff", "").With("poweredOff", "[null]").Bad("apply: null is powered off", "poweredOff"),
            Post("/diff", "").With("poweredOff", """["worker2"]""").Bad("apply: a staying node is powered off", "poweredOff"),
            Post("/diff", "").With("drainMinutes", "0").Bad("apply: no time to drain", "drainMinutes"),
            Post("/diff", "").WithText("file", File("", "half")).Refused("apply: an incomplete cluster", 409),
            Post("/hosts", "ssh: {credential: nobody}, workers: [10.0.0.99]").Bad("apply: an unknown credential", "spec.workers[0]"),
            Post("?dryRun=true", "workers: [new1]").Refused("apply: a key that is not approved", 409),
            Post("", "extraSans: [a.example]").Bad("apply: no hash", "planHash"),
            Post("", "workers: [{host: worker1, labels: [a=b]}]")
                .WithText("planHash", "0")
                .WithText("clusterId", "{prod}")
                .Refused("apply: another hash", 409) with
            {
                Connections = 5,
            },
            ApiRequest.Post("/applies/{package}/cancel").Refused("apply: cancel an unknown one", 404),
        ];

    private static ApiRequest Post(string route, string spec) => ApiRequest.Post($"/applies{route}").WithText("file", File(spec));
}
