namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Changes of the cluster "prod".</summary>
internal static class BadNodes
{
    public static readonly ApiRequest Add = ApiRequest.Post(
        "/clusters/{prod}/nodes",
        """{"planHash":"0","masters":["spare1"],"workers":["spare2"]}"""
    );
    public static readonly ApiRequest Preflight = ApiRequest.Post(
        "/clusters/{prod}/nodes/preflight",
        """{"masters":["spare1"],"workers":["spare2"]}"""
    );
    public static readonly ApiRequest GiveUp = ApiRequest.Post("/clusters/{prod}/nodes/worker1/give-up");
    public static readonly ApiRequest Remove = ApiRequest.Post(
        "/clusters/{prod}/nodes/remove",
        """{"planHash":"0","masters":[],"workers":["worker1","worker2"],"poweredOff":["worker2"],"drainMinutes":5,"force":false}"""
    );
    public static readonly ApiRequest Replace = ApiRequest.Post(
        "/clusters/{prod}/nodes/master2/replace",
        """{"planHash":"0","with":"spare1","poweredOff":false,"drainMinutes":5,"force":false}"""
    );
    public static readonly ApiRequest Repair = ApiRequest.Post("/clusters/{prod}/nodes/repair", """{"planHash":"0","hosts":["worker1"]}""");
    public static readonly ApiRequest Rebuild = ApiRequest.Post("/clusters/{prod}/nodes/rebuild", """{"planHash":"0","host":"worker1"}""");
    public static readonly ApiRequest Label = ApiRequest.Post(
        "/clusters/{prod}/nodes/labels",
        """{"planHash":"0","hosts":["worker1"],"labels":["disk=ssd","gpu=true:NoSchedule"]}"""
    );
    public static readonly ApiRequest Clean = ApiRequest.Post("/clusters/{prod}/nodes/clean", """{"planHash":"0","hosts":["left1"]}""");
    public static readonly ApiRequest SwitchOff = Clean.At("/clusters/{prod}/nodes/switch-off-ips");
    public static readonly ApiRequest Reset = ApiRequest.Post(
        "/clusters/{prod}/reset",
        """{"planHash":"0","name":"prod","leaveOut":["worker2"]}"""
    );
    public static readonly ApiRequest Recover = ApiRequest.Post("/clusters/{prod}/etcd/recover", """{"planHash":"0","name":"prod"}""");
    public static readonly ApiRequest Renew = ApiRequest.Post(
        "/clusters/{prod}/certificates/renew",
        """{"planHash":"0","certificates":["apiserver"],"hosts":["master1"]}"""
    );
    public static readonly ApiRequest ServerNames = ApiRequest.Post(
        "/clusters/{prod}/api-server-names",
        """{"planHash":"0","extraSans":["k8s.example.org"]}"""
    );
    public static readonly ApiRequest FloatingIp = ApiRequest.Post(
        "/clusters/{prod}/floating-ip",
        """{"planHash":"0","floatingIp":"10.0.0.100"}"""
    );
    public static readonly ApiRequest GatewayIp = ApiRequest.Post("/clusters/{prod}/gateway-ip", """{"planHash":"0","gatewayIp":""}""");
    public static readonly ApiRequest FreeSpace = ApiRequest.Post("/clusters/{prod}/etcd/free-space", """{"planHash":"0"}""");
    public static readonly ApiRequest TakeOver = ApiRequest.Post(
        "/clusters/{prod}/take-over",
        """{"planHash":"0","virtualIp":"10.1.1.1"}"""
    );
    public static readonly ApiRequest Runtime = ApiRequest.Post(
        "/clusters/{prod}/runtime",
        """{"planHash":"0","drainMinutes":5,"accept":["docker-setting:proxy"]}"""
    );
    public static readonly ApiRequest Parts = ApiRequest.Post(
        "/clusters/{prod}/parts",
        """{"planHash":"0","workersAtOnce":1,"maxUnavailable":1,"drainMinutes":5,"allowDowngrade":true}"""
    );
    public static readonly ApiRequest PodNetwork = ApiRequest.Post("/clusters/{prod}/pod-network", """{"planHash":"0","accept":["a"]}""");
    public static readonly ApiRequest AddOns = ApiRequest.Post("/clusters/{prod}/add-ons", """{"planHash":"0","addOns":["shop"]}""");

    public static readonly ApiRequest Quota = ApiRequest.Post("/clusters/{prod}/etcd/quota", """{"planHash":"0","etcdQuotaGiB":4}""");
    public static readonly ApiRequest Upgrade = ApiRequest.Post(
        "/clusters/{prod}/upgrade",
        """{"planHash":"0","packages":["{package}"],"workersAtOnce":2,"drainMinutes":5}"""
    );
    public static readonly ApiRequest DailyTest = new ApiRequest("PUT", "/clusters/{prod}/test/daily").With("enabled", "false");
    public static readonly ApiRequest Uncordon = ApiRequest.Post("/clusters/{prod}/nodes/worker1/uncordon");

    // Lists without a valid node.
    private static readonly IReadOnlyList<(string What, string Json)> Unknown =
    [
        ("a text", "\"worker1\""),
        ("a number in it", "[7]"),
        ("a null in it", "[null]"),
        ("nothing in it", "[\"\"]"),
        ("an unknown name", "[\"h9\"]"),
        ("a range", "[\"10.0.0.21-22\"]"),
        ("a command", "[\"$(reboot)\"]"),
        ("HTML", "[\"<script>alert(1)</script>\"]"),
        ("a NUL", "[\"worker1\\u0000\"]"),
        ("100,000 names", $"[{string.Join(',', Enumerable.Repeat("\"h\"", 100_000))}]"),
        ("half a surrogate pair", "[\"\\ud800\"]"),
    ];

    public static IEnumerable<BadInput> Rows() =>
        [.. Adding(), .. Removing(), .. Replacing(), .. Hosts(), .. Certificates(), .. FloatingIps(), .. Upgrades(), .. Paths()];

    private static IEnumerable<BadInput> Adding() =>
        [
            .. Unknown.Select(s => Add.With("workers", s.Json).Bad($"added workers: {s.What}", "workers")),
            .. Unknown
                .Where(s => s.What != "a range")
                .Select(s => Preflight.With("masters", s.Json).Bad($"judged masters: {s.What}", "masters")),
            Add.With("masters", "[]").With("workers", "[]").Bad("added nodes: none", "workers"),
            Add.With("workers", "[\"worker1\"]").Bad("added workers: a member", "workers"),
            Add.With("masters", "[\"left1\"]").Bad("added masters: one that was not cleaned", "masters"),
            Add.With("masters", "[\"new1\"]").Bad("added masters: one without an approved key", "masters"),
            Add.With("workers", "[\"spare1\"]").Bad("added nodes: one as both", "workers"),
            Add.With("addresses", """{"spare1":"10.0.0.99"}""").Bad("added nodes: an address that the host does not have", "addresses"),
            Preflight.With("addresses", """{"worker1":"10.0.0.21"}""").Bad("judged nodes: the address of a member", "addresses"),
            Add.With("labels", """{"spare1":["disk"]}""").Bad("added nodes: an invalid label", "labels"),
            Add.With("labels", """{"worker1":["disk=ssd"]}""").Bad("added nodes: the label of a member", "labels"),
            Add.With("labels", """{"spare1":"disk=ssd"}""").Bad("added nodes: a text in place of labels", "labels"),
            Add.Without("planHash").Bad("added nodes: no hash", "planHash"),
            Add.Without("planHash").With("acceptedWarnings", "[]").Bad("added nodes: accepted warnings, but no hash", "planHash"),
            Add.With("acceptedWarnings", "true").Bad("added nodes: all warnings accepted at once", "acceptedWarnings"),
            // The plan asks a master for the images of the pod network, and each node for its edits by hand.
            Add.With("masters", "[]").Refused("added nodes: the hash of another plan", 409) with
            {
                Connections = 11,
            },
            Add.With("drainMinutes", "5").Bad("added nodes: a field that is not there", "drainMinutes"),
        ];

    private static IEnumerable<BadInput> FloatingIps() =>
        [
            .. from address in (string[])
                ["10.0.0", "10.0.0.100/24", "fd00::1", "127.0.0.1", "100.64.0.9", "10.103.97.2", "10.0.0.21", "$(id)"]
            select FloatingIp.WithText("floatingIp", address).Bad($"floating IP: {address}", "floatingIp"),
            FloatingIp.Without("floatingIp").Bad("floating IP: missing", "floatingIp"),
            GatewayIp.Without("gatewayIp").Bad("gateway IP: missing", "gatewayIp"),
            GatewayIp.WithText("gatewayIp", "$(id)").Bad("gateway IP: a command", "gatewayIp"),
            GatewayIp.WithText("gatewayIp", "10.0.0.101").Bad("gateway IP: without the add-on", "gatewayIp"),
        ];

    private static IEnumerable<BadInput> Removing() =>
        [
            .. Unknown.Select(s => Remove.With("workers", s.Json).Bad($"removed workers: {s.What}", "workers")),
            Remove.With("masters", "[\"worker1\"]").Bad("removed masters: a worker", "masters"),
            Remove.With("workers", "[\"master1\"]").Bad("removed workers: a master", "workers"),
            Remove.With("masters", "[\"master1\",\"master2\",\"master3\"]").Bad("removed masters: all", "masters"),
            Remove.With("workers", "[]").With("poweredOff", "[]").Bad("removed nodes: none", "workers"),
            Remove.With("workers", "[\"left1\"]").Bad("removed workers: one that has left", "workers"),
            Remove.With("poweredOff", "[\"h9\"]").Bad("powered off: an unknown name", "poweredOff"),
            Remove.With("poweredOff", "[\"master1\"]").Bad("powered off: one that stays", "poweredOff"),
            Remove.With("accept", "[\"etcd-members\"]").Bad("removal, accepted: the quorum", "accept"),
            Remove.With("poweredOff", "true").Bad("powered off: a truth value", "poweredOff"),
            .. new[] { "0", "-5", "121", "2147483647" }.Select(m =>
                Remove.With("drainMinutes", m).Bad($"drain minutes: {m}", "drainMinutes")
            ),
            .. new[] { "1.5", "\"5\"", "1e99", "99999999999", "[]", "true" }.Select(m =>
                Remove.With("drainMinutes", m).Bad($"drain minutes: {m}", "drainMinutes")
            ),
            Remove.With("force", "\"yes\"").Bad("force: a text", "force"),
            Remove.With("force", "null").Bad("force: null", "force"),
            Remove.Without("planHash").Bad("removed nodes: no hash", "planHash"),
        ];

    private static IEnumerable<BadInput> Replacing() =>
        [
            Replace.Without("with").Bad("replacement: missing", "with"),
            Replace.With("with", "null").Bad("replacement: null", "with"),
            .. Nasty.NoTextIn(Replace, "with", "replacement"),
            Replace.WithText("with", "").Bad("replacement: nothing", "with"),
            Replace.WithText("with", "h9").Bad("replacement: an unknown name", "with"),
            Replace.WithText("with", "new1").Bad("replacement: without an approved key", "with"),
            Replace.WithText("with", "worker1").Bad("replacement: a member", "with"),
            Replace.WithText("with", "left1").Bad("replacement: one that was not cleaned", "with"),
            Replace.WithText("with", "master2").Bad("replacement: itself, which answers", "with"),
            Replace.WithText("with", "$(reboot)").Bad("replacement: a command", "with"),
            Replace.WithText("address", "10.0.0.99").Bad("replacement: an address that it does not have", "address"),
            Replace.With("drainMinutes", "0").Bad("replacement, drain minutes: 0", "drainMinutes"),
            Replace.With("poweredOff", "\"yes\"").Bad("replacement, powered off: a text", "poweredOff"),
            Replace.With("acceptedWarnings", "true").Bad("replacement: all warnings accepted at once", "acceptedWarnings"),
            Replace.At("/clusters/{prod}/nodes/worker1/replace").Bad("replaced: a worker", "name"),
            Replace.At("/clusters/{prod}/nodes/h9/replace").Bad("replaced: an unknown name", "name"),
            Replace.At("/clusters/{prod}/nodes/%3Cscript%3E/replace").Bad("replaced: HTML", "name"),
            Replace.At("/clusters/{prod}/nodes/..%2f..%2fetc/replace").Bad("replaced: a path upwards", "name"),
            Replace.At("/clusters/{prod}/nodes/%ff%fe/replace").Bad("replaced: no UTF-8", "name"),
            Replace.At($"/clusters/{{prod}}/nodes/{Nasty.Long(2000)}/replace").Bad("replaced: 2000 letters", "name"),
        ];

    private static IEnumerable<BadInput> Certificates() =>
        [
            .. Unknown.Select(s => Renew.With("hosts", s.Json).Bad($"renewed on: {s.What}", "hosts")),
            .. Unknown.Select(s => Renew.With("certificates", s.Json).Bad($"renewed certificates: {s.What}", "certificates")),
            Renew.With("certificates", "[\"ca\"]").Bad("renewed certificates: a CA", "certificates"),
            Renew.With("certificates", "[\"../../shadow\"]").Bad("renewed certificates: a path upwards", "certificates"),
            Renew.With("hosts", "[\"worker1\"]").Bad("renewed on: a worker, which has no such certificate", "hosts"),
            Renew.With("hosts", "[\"left1\"]").Bad("renewed on: one that has left", "hosts"),
            Renew.Without("planHash").Bad("renewal: no hash", "planHash"),
            // The plan asks each master for expired certificates.
            Renew.With("hosts", "[\"master1\"]").Refused("renewal: the hash of another plan", 409) with
            {
                Connections = 8,
            },
            .. new[] { "0", "-1", "9", "1.5", "\"4\"", "null" }.Select(q =>
                Quota.With("etcdQuotaGiB", q).Bad($"etcd's quota changed to {q}", "etcdQuotaGiB")
            ),
            AddOns.With("addOns", "[]").Bad("Add-ons applied: none", "addOns"),
            AddOns.Bad("Add-ons applied: none of the package's", "addOns"),
            AddOns.WithText("packageId", $"{Guid.Empty}").Bad("Add-ons applied: unknown package", "packageId"),
            Runtime.Without("planHash").Bad("runtime: no hash", "planHash"),
            Runtime.With("drainMinutes", "0").Bad("runtime: no time to drain", "drainMinutes"),
            Parts.Without("planHash").Bad("parts: no hash", "planHash"),
            Parts.With("drainMinutes", "0").Bad("parts: no time to drain", "drainMinutes"),
            Parts.With("workersAtOnce", "0").Bad("parts: no worker at once", "workersAtOnce"),
            PodNetwork.Without("planHash").Bad("pod network: no hash", "planHash"),
            TakeOver.Without("planHash").Bad("take-over of a cluster: no hash", "planHash"),
            FreeSpace.Without("planHash").Bad("freed space: no hash", "planHash"),
            ServerNames.Without("extraSans").Bad("names of the API servers: missing", "extraSans"),
            .. new[] { "A.example", "a b", "-a", "$(reboot)", "<b>", "a'b", "a\\nb", "[::1]", "10.0.0.300", "*.*.example" }.Select(n =>
                ServerNames.With("extraSans", $"[\"{n}\"]").Bad($"names of the API servers: {n}", "extraSans")
            ),
            ServerNames.With("extraSans", "[null]").Bad("names of the API servers: a null in it", "extraSans"),
            ServerNames.With("extraSans", "\"k8s.example.org\"").Bad("names of the API servers: a text", "extraSans"),
            ServerNames
                .With("extraSans", $"[{string.Join(',', Enumerable.Range(0, 5000).Select(i => $"\"a{i}.example\""))}]")
                .Bad("names of the API servers: 5000", "extraSans"),
        ];

    private static IEnumerable<BadInput> Upgrades() =>
        [
            .. Unknown.Select(s => Upgrade.With("packages", s.Json).Bad($"packages of the upgrade: {s.What}", "packages")),
            Upgrade.Without("packages").Bad("packages of the upgrade: missing", "packages"),
            Upgrade.With("packages", "[]").Bad("packages of the upgrade: none", "packages"),
            Upgrade.Bad("packages of the upgrade: the cluster's version", "packages"),
            Upgrade.With("packages", "[\"v1.21.2\"]").Bad("packages of the upgrade: a version without a package", "packages"),
            .. new[] { "0", "-1", "51", "2147483647", "1.5", "\"2\"", "[]", "true" }.Select(w =>
                Upgrade.With("workersAtOnce", w).Bad($"upgraded at once: {w} workers", "workersAtOnce")
            ),
            .. new[] { "0", "-1", "1001", "1.5", "\"2\"" }.Select(n =>
                Upgrade.With("maxUnavailable", n).Bad($"unavailable during an upgrade: {n} nodes", "maxUnavailable")
            ),
            .. new[] { "0", "-5", "121", "1.5", "\"5\"" }.Select(m =>
                Upgrade.With("drainMinutes", m).Bad($"upgrade, drain minutes: {m}", "drainMinutes")
            ),
            .. new[] { "\"yes\"", "1", "[]" }.Select(a =>
                Upgrade.With("allowCgroupV1", a).Bad($"upgrade, cgroup v1: {a}", "allowCgroupV1")
            ),
            Upgrade.With("window", """{"days":["Sunday"],"from":"01:00"}""").Bad("upgrade: a window that does not close", "window"),
            .. new[] { "\"pod:a/b\"", "[null]", "[\"\"]", "[\"a\\nb\"]", "[\"etcd-members\"]" }.Select(a =>
                Upgrade.With("accept", a).Bad($"upgrade, accepted: {a}", "accept")
            ),
            Upgrade.With("approval", "\"yes\"").Bad("upgrade, approval: a text", "approval"),
            Upgrade.With("force", "true").Bad("upgrade: a field that is not there", "force"),
            Upgrade.Without("planHash").Bad("upgrade: no hash", "planHash"),
            Upgrade.At("/clusters/{half}/upgrade").Refused("upgrade: of a cluster that is not ready", 409),
            Upgrade.At($"/clusters/{Guid.Empty}/upgrade").Refused("upgrade: of no cluster", 404),
            ApiRequest.Get("/clusters/{half}/upgrades").Refused("possible upgrades: of a cluster that is not ready", 409),
            ApiRequest.Get($"/clusters/{{prod}}/upgrades/{Guid.Empty}/gates").Refused("upgrade checks: of no package", 404),
            ApiRequest.Get("/clusters/{prod}/upgrades/v1.21.2/gates").Refused("upgrade checks: of a version", 404),
            ApiRequest
                .Get("/clusters/{prod}/upgrades/{package}/gates?allowCgroupV1=maybe")
                .Bad("upgrade checks, cgroup v1: maybe", "allowCgroupV1"),
        ];

    private static IEnumerable<BadInput> Hosts() =>
        [
            .. Unknown.SelectMany(s =>
                new[]
                {
                    Repair.With("hosts", s.Json).Bad($"repaired: {s.What}", "hosts"),
                    Clean.With("hosts", s.Json).Bad($"cleaned: {s.What}", "hosts"),
                    SwitchOff.With("hosts", s.Json).Bad($"switched off: {s.What}", "hosts"),
                    Label.With("hosts", s.Json).Bad($"labeled: {s.What}", "hosts"),
                    Label.With("labels", s.Json).Bad($"labels of nodes: {s.What}", "labels"),
                    Reset.With("leaveOut", s.Json).Bad($"skipped by the reset: {s.What}", "leaveOut"),
                }
            ),
            Rebuild.Without("host").Bad("rebuilt: missing", "host"),
            Rebuild.With("host", "\"left1\"").Bad("rebuilt: one that has left", "host"),
            Rebuild.With("drainMinutes", "0").Bad("rebuilt: no time to drain", "drainMinutes"),
            Rebuild.With("address", "\"1.2.3.4; reboot\"").Bad("rebuilt: no address", "address"),
            Repair.With("hosts", "[]").Bad("repaired: none", "hosts"),
            Repair.Without("hosts").Bad("repaired: missing", "hosts"),
            Repair.With("hosts", "[\"left1\"]").Bad("repaired: one that has left", "hosts"),
            Label.With("hosts", "[]").Bad("labeled: none", "hosts"),
            Label.With("hosts", "[\"left1\"]").Bad("labeled: one that has left", "hosts"),
            Label.Without("labels").Bad("labels of nodes: missing", "labels"),
            Label.With("labels", "[\"kubernetes.io/hostname=h9\"]").Bad("labels of nodes: one of Kubernetes", "labels"),
            Label.With("labels", "[\"disk=ssd\",\"disk-\"]").Bad("labels of nodes: one twice", "labels"),
            Label.With("labels", "[\"gpu:Never\"]").Bad("labels of nodes: an unknown effect", "labels"),
            Label.Without("planHash").Bad("labeled: no hash", "planHash"),
            Clean.With("hosts", "[]").Bad("cleaned: none", "hosts"),
            Clean.With("hosts", "[\"worker1\"]").Bad("cleaned: a member", "hosts"),
            SwitchOff.With("hosts", "[]").Bad("switched off: none", "hosts"),
            SwitchOff.With("hosts", "[\"worker1\"]").Bad("switched off: a member", "hosts"),
            Reset.Without("name").Bad("name of the reset: missing", "name"),
            Reset.WithText("name", "half").Bad("name of the reset: another cluster's", "name"),
            Reset.WithText("name", "PROD").Bad("name of the reset: in capitals", "name"),
            Reset.WithText("name", "prod\0").Bad("name of the reset: a NUL", "name"),
            Reset.WithText("name", "prod ").Bad("name of the reset: a blank behind", "name"),
            Reset.With("name", "true").Bad("name of the reset: a truth value", "name"),
            Recover.Without("name").Bad("name of the recovery: missing", "name"),
            Recover.WithText("name", "half").Bad("name of the recovery: another cluster's", "name"),
            Recover.Without("planHash").Bad("recovery: no hash", "planHash"),
            Recover.At("/clusters/{half}/etcd/recover").WithText("name", "half").Refused("recovery: of a cluster that is not ready", 409),
            Reset
                .With("leaveOut", "[\"master1\",\"master2\",\"master3\",\"worker1\",\"worker2\",\"left1\"]")
                .Bad("skipped by the reset: all", "leaveOut"),
            Reset.With("force", "true").Bad("reset: a field that is not there", "force"),
            Reset.Without("planHash").Bad("reset: no hash", "planHash"),
        ];

    private static IEnumerable<BadInput> Paths() =>
        [
            GiveUp.Bad("given up: a member", "name"),
            GiveUp.At("/clusters/{prod}/nodes/h9/give-up").Bad("given up: an unknown name", "name"),
            DailyTest.Without("enabled").Bad("daily test: neither on nor off", "enabled"),
            Uncordon.At("/clusters/{prod}/nodes/h9/uncordon").Bad("uncordoned: an unknown name", "name"),
            Uncordon.At("/clusters/{prod}/nodes/left1/uncordon").Bad("uncordoned: one that has left", "name"),
            Uncordon.At("/clusters/{prod}/nodes/worker1%20--all/uncordon").Bad("uncordoned: an option", "name"),
            Uncordon.At("/clusters/{prod}/nodes/worker1%0a/uncordon").Bad("uncordoned: a line break", "name"),
            Uncordon.At("/clusters/{prod}/nodes/worker1%3breboot/uncordon").Bad("uncordoned: a semicolon", "name"),
            Uncordon.At("/clusters/{half}/nodes/half2/uncordon").Refused("uncordoned: in a cluster that is not ready", 409),
            Uncordon.At($"/clusters/{Guid.Empty}/nodes/worker1/uncordon").Refused("uncordoned: in no cluster", 404),
            Add.At($"/clusters/{Guid.Empty}/nodes").Refused("added nodes: to no cluster", 404),
            Add.At("/clusters/{half}/nodes").Refused("added nodes: to a cluster that is not ready", 409),
            Remove.At("/clusters/{prod}/nodes/remove?dryRun=7").Bad("removed nodes, dryRun: 7", "dryRun"),
            Reset.At("/clusters/prod/reset").Refused("reset: a name in the path", 404),
            new ApiRequest("DELETE", "/clusters/*").Refused("delete cluster: all of them", 404),
        ];
}
