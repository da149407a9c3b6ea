namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Paths of packages on the panel's server.</summary>
internal static class BadPackages
{
    private static readonly ApiRequest Register = ApiRequest.Post("/packages", """{"path":"/nowhere/kube1.20.2-amd64.tar.gz"}""");

    private static readonly ApiRequest Images = ApiRequest.Post("/clusters/{prod}/images", """{"planHash":"0"}""");
    private static readonly ApiRequest Upload = ApiRequest.Post("/packages/incoming", """{"fileName":"kube1.20.2.tar.gz","size":1000}""");
    private static readonly ApiRequest Fetch = ApiRequest.Post(
        "/packages/incoming",
        """{"address":"https://files.example.org/kube1.20.2.tar.gz"}"""
    );
    private static readonly ApiRequest HostAddress = new("PUT", "/packages/{package}/host-address");

    public static IEnumerable<BadInput> Rows() => [.. OnTheMachine(), .. Incoming()];

    private static IEnumerable<BadInput> Incoming() =>
        [
            .. Nasty.Hidden.In(Upload, "fileName", "upload's name"),
            .. Nasty.NoTextIn(Upload, "fileName", "upload's name"),
            Upload.Without("fileName").Bad("upload's name: missing", "fileName"),
            .. ((string[])["", "..", "kube/", Nasty.Long(300)]).Select(t =>
                Upload.WithText("fileName", t).Bad($"upload's name: \"{t}\"", "fileName")
            ),
            .. ((string[])["0", "-1", "17179869185", "9223372036854775807", "null"]).Select(n =>
                Upload.With("size", n).Bad($"upload's size: {n}", "size")
            ),
            .. ((string[])["\"1000\"", "1.5", "1e99", "true"]).Select(n => Upload.With("size", n).Bad($"upload's size: {n}", "size")),
            .. ((string[])["abc", Nasty.Long(63), Nasty.Long(65), new string('g', 64)]).Select(t =>
                Upload.WithText("sha256", t).Bad($"upload's checksum: {t}", "sha256")
            ),
            Upload.WithText("address", "https://files.example.org/x").Bad("upload and address at once", "address"),
            .. Nasty.Hidden.Select(t =>
                Fetch.WithText("address", $"https://files.example.org/{t.Text}").Bad($"package address: {t.What}", "address")
            ),
            .. Nasty.NoTextIn(Fetch, "address", "package address"),
            .. NoAddresses.Select(a => Fetch.WithText("address", a).Bad($"package address: {a}", "address")),
            Fetch.WithText("address", "https://files.example.org/" + Nasty.Long(2048)).Bad("package address: 2074 letters", "address"),
            .. ForNobodysEyes.Select(a => Fetch.WithText("hostAddress", a).Bad($"address for hosts with a package: {a}", "hostAddress")),
            .. NoAddresses
                .Where(a => a.Trim().Length > 0)
                .Concat(ForNobodysEyes)
                .Select(a => HostAddress.WithText("address", a).Bad($"address for hosts: {a}", "address")),
            new ApiRequest("PUT", "/packages/{eve}/host-address")
                .WithText("address", "https://files.example.org/x")
                .Refused("address for hosts: no such package", 404),
            new ApiRequest("PUT", "/packages/incoming/{package}").Refused("upload: no such upload", 404),
            ApiRequest.Post("/packages/incoming/{package}/finish").Refused("upload's end: no such upload", 404),
            ApiRequest.Post("/images", """{"uploadId":"{package}"}""").Refused("images: no such upload", 404),
            ApiRequest.Post("/images").Bad("images: no upload", "uploadId"),
            Images.Bad("images of a cluster: none", "add"),
            Images.With("remove", """["$(id)"]""").Bad("images of a cluster: not in it", "remove"),
            ApiRequest.Get("/packages/files?path=relative").Bad("folder of packages: a relative path", "path"),
            ApiRequest.Get("/packages/files").Bad("folder of packages: missing", "path"),
        ];

    private static IEnumerable<BadInput> OnTheMachine() =>
        [
            .. Nasty
                .Hidden.Select(t => ($"/srv/{t.Text}.tar.gz", t.What))
                .Select(t => Register.WithText("path", t.Item1).Bad($"package path: {t.What}", "path")),
            .. Nasty.NoTextIn(Register, "path", "package path"),
            .. Paths.Select(p => Register.WithText("path", p).Bad($"package path: {p}", "path")),
            Register.WithText("path", "").Bad("package path: nothing", "path"),
            Register.WithText("path", "  ").Bad("package path: blanks", "path"),
            Register.WithText("path", "/" + Nasty.Long(4096)).Bad("package path: 4097 letters", "path"),
            Register.WithText("path", "/" + string.Concat(Enumerable.Repeat("a/", 2000))).Bad("package path: 2000 folders", "path"),
            Register.WithText("path", "/srv/" + Nasty.Long(300)).Bad("package path: a name of 300 letters", "path"),
            Register.WithText("path", "/" + Nasty.Long(900_000)).Bad("package path: 900,000 letters", "path"),
            Register.Without("path").Bad("package path: missing", "path"),
            Register.With("path", "null").Bad("package path: null", "path"),
            Register.With("url", "\"x\"").Bad("package: a field that is not there", "url"),
            new ApiRequest("DELETE", "/packages/..%2f..%2fetc%2fpasswd").Refused("delete package: a path upwards", 404),
        ];

    private static IReadOnlyList<string> NoAddresses =>
        [
            "",
            "  ",
            "files.example.org/kube.tar.gz",
            "//files.example.org/x",
            "ftp://files.example.org/x",
            "file:///etc/passwd",
            "https://",
            "http:///x",
            "https://:80/x",
            "javascript:alert(1)",
            "gopher://files.example.org/x",
            "$(reboot)",
            "/srv/kube.tar.gz",
        ];

    private static IReadOnlyList<string> ForNobodysEyes =>
        ["https://maria:canary@files.example.org/x", "https://files.example.org/x?signature=canary", "https://files.example.org/x#canary"];

    private static IReadOnlyList<string> Paths =>
        [
            "/nowhere/kube1.20.2-amd64.tar.gz",
            "kube1.20.2-amd64.tar.gz",
            "./kube.tar.gz",
            "../../etc/passwd",
            "/srv/../etc/passwd",
            "/etc/passwd",
            "/etc/shadow",
            "/etc",
            "/",
            "//",
            "/.",
            "~/kube.tar.gz",
            "/dev/zero",
            "/dev/null",
            "/dev/random",
            "/dev/full",
            "/dev/stdin",
            "/dev/tty",
            "/dev/fd/0",
            "/proc/kmsg",
            "/proc/self/environ",
            "/proc/self/mem",
            "/proc/self/maps",
            "/proc/self/fd/0",
            "/proc/1/root",
            "/sys/kernel/notes",
            "/proc/kcore",
            "file:///etc/passwd",
            "http://127.0.0.1/kube.tar.gz",
            "\\\\server\\share",
            "C:\\kube.tar.gz",
            "$(reboot)",
            "/srv/$(reboot).tar.gz",
            "/srv/`reboot`",
            "/srv/;reboot;",
            "/srv/*.tar.gz",
            "/srv/<script>alert(1)</script>",
            "-rf /",
            "|sh",
        ];
}
