namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>The settings of a new cluster, and of "prod".</summary>
internal static class BadSettings
{
    public static readonly ApiRequest Change = ApiRequest.Post("/clusters/{prod}/settings", """{"planHash":"0"}""");

    private static readonly (string Field, string Json)[] Values =
    [
        ("kubeadmConfiguration", "\"kind: Pod\""),
        ("encryptsSecrets", "\"yes\""),
        ("withoutCoreDns", "1"),
        ("workloadsOnMasters", "1"),
        ("metrics", "1"),
        ("loadBalancerIps", "[null]"),
        ("loadBalancerIps", """["10.0.0.220-10.0.0.200"]"""),
        ("hardening", "\"most\""),
        ("auditLog", "true"),
        ("auditLog", """{"maxAgeDays":0}"""),
        ("auditLog", """{"policy":"kind: Pod"}"""),
        ("registries", "[null]"),
        ("registries", "[{}]"),
        ("registries", """[{"host":"one.test","user":"ci"}]"""),
        ("registries", """[{"host":"one.test","ca":"none"}]"""),
        ("registries", """[{"host":"docker.io","mirrors":[null]}]"""),
        ("files", "[null]"),
        ("files", "[{}]"),
        ("files", """[{"path":"/etc/kubernetes/files/new"}]"""),
        ("files", """[{"path":"/etc/kubernetes/pki/ca.key","content":"a"}]"""),
        ("files", """[{"path":"/etc/kubernetes/files/../admin.conf","content":"a"}]"""),
        ("files", """[{"path":"/etc/kubernetes/files/a","content":"a","contentBase64":"YQ=="}]"""),
        ("patches", "[null]"),
        ("patches", "[{}]"),
        ("patches", """[{"target":"etcd"}]"""),
        ("patches", """[{"target":"etcd","text":"a: b","type":"Json"}]"""),
        ("patches", """[{"target":"kubeletconfiguration","text":"maxPod: 1"}]"""),
        ("patches", """[{"target":"kubeletconfiguration","text":"maxPods: 9","nodes":[null]}]"""),
        ("patches", """[{"target":"kubeletconfiguration","text":"maxPods: 9","nodes":["nobody"]}]"""),
    ];

    public static IEnumerable<BadInput> Rows() =>
        [
            .. Values.Select(v => Change.With(v.Field, v.Json).Bad($"changed {v.Field}: {v.Json}", v.Field)),
            .. Values.Select(v => BadClusters.Create.With(v.Field, v.Json).Bad($"first {v.Field}: {v.Json}", v.Field)),
            Change.With("revert", "[null]").Bad("settings: null to revert", "revert"),
            Change.With("accept", "[null]").Bad("settings: null to accept", "accept"),
            Change.WithText("podSubnet", "10.0.0.0/8").Bad("settings: one that cannot change", "podSubnet"),
            Change.Without("planHash").Bad("settings: no hash", "planHash"),
            Change.WithText("revision", "earlier").Refused("settings: changed meanwhile", 409),
        ];
}
