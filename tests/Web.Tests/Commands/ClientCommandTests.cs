using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Commands;
using ClusterPanel.Web.Tests.Inputs;

namespace ClusterPanel.Web.Tests.Commands;

/// <summary>The program itself, in a pipe, against a panel whose hosts are fakes.</summary>
public sealed class ClientCommandTests(SeededPanel panel) : IClassFixture<SeededPanel>, IDisposable
{
    private const string Init = "init --cluster new --version 1.20 --master spare1";

    private readonly string _home = Directory.CreateTempSubdirectory("clusterpanel-home-").FullName;

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Theory]
    [InlineData("get clusters", 0, @"prod +Ready +\w+ +v1.20.2 +3 +2")]
    [InlineData("get hosts -o yaml --cluster half", 0, "\n  name: half2\n")]
    [InlineData("logs -f --cluster half", 1, "half2, .*another panel")]
    [InlineData("join --node spare1", 2, "several clusters. Choose one with --cluster: half, prod")]
    [InlineData("clean --cluster prod", 2, "or the whole cluster with --all")]
    [InlineData("clean --cluster prod --all", 2, "Plan: Reset(.|\n)*Confirm with --yes")]
    [InlineData("clean --cluster prod --node=10.0.0.21:22 --dry-run", 0, "# worker1: ")]
    [InlineData("doctor --cluster half", 1, "^Cluster half: Creating")]
    [InlineData("repair 10.0.0.21 --cluster prod --dry-run", 0, "Plan: Repair worker worker1")]
    [InlineData("rebuild worker1 --cluster prod --dry-run", 0, "Plan: Rebuild worker1")]
    [InlineData("rebuild worker1 --cluster prod", 2, "Without worker1:\n  etcd's quorum is not affected(.|\n)*Confirm with --yes")]
    [InlineData("doctor --cluster prod --what-if 10.0.0.11", 1, "If master1 is lost:\n  etcd keeps .*\n  DNS has no ready pod even now")]
    [InlineData("doctor --cluster prod --what-if ..", 2, "--what-if: Cluster prod has no node")]
    [InlineData("doctor --cluster prod --what-if worker1 --bundle a", 2, "--what-if saves no bundle")]
    [InlineData("rebuild stranger --cluster prod", 2, "stranger")]
    [InlineData("renew --cluster prod --certificate apiserver --node master1", 2, "Plan: Renew(.|\n)*Confirm with --yes")]
    [InlineData("replace master1 --cluster prod", 2, "--with: Name the new master")]
    [InlineData("free-etcd --cluster prod --dry-run", 0, "Plan: ")]
    [InlineData("diff --fiel a", 2, "--help lists")]
    [InlineData("init --master spare1 --version 1.20", 2, "Name a new one with --cluster")]
    [InlineData(Init + " --podcidr nonsense", 2, "init stopped: --podcidr: ")]
    [InlineData(Init + " --ipip=false", 2, "--ipip: .* Use --without-cni")]
    [InlineData(
        Init + " --svccidr 10.96.0.0/12 --cert-sans a.example,b.example --repo x --dry-run",
        0,
        @"virtualIp: 10.255.97.2(.|\n)*- b.example"
    )]
    [InlineData(Init + " --workloads-on-masters --dry-run", 0, "workloadsOnMasters: true(.|\n)*Set labels and taints")]
    [InlineData(Init + " --floating-ip 100.64.0.9", 2, "--floating-ip: .* is in 100.64.0.0/10")]
    [InlineData("floating-ip none --cluster prod --dry-run", 0, "Remove the floating IP")]
    [InlineData(Init + " --hardening standard --dry-run", 0, "hardening: standard(.|\n)*Harden the host")]
    [InlineData(Init + " --dry-run", 0, "Harden the host(.|\n)*Set labels and taints|Set labels and taints(.|\n)*Harden the host")]
    [InlineData(
        Init + " --hardening none --workloads-on-masters=false --dry-run",
        0,
        "workloadsOnMasters: false(.|\n)*defaults of kubeadm"
    )]
    [InlineData("kubeconfig --cluster prod --admin --role view", 2, "--role cannot be combined with --admin")]
    [InlineData("kubeconfig --cluster prod --dry-run", 2, "Only --revoke-admin has a plan")]
    [InlineData("grant nobody --cluster prod --namespace shop", 2, "There is no account nobody")]
    [InlineData("grant maria --cluster prod --remove --namespace shop", 2, "--remove takes the whole grant")]
    [InlineData("get grants --cluster prod -o json", 0, @"^\[\]")]
    [InlineData("gateway-ip 10.0.0.101 --cluster prod --dry-run", 2, "needs the add-on traefik")]
    [InlineData("load-balancer-ips , --cluster prod --dry-run", 2, "RANGE is empty")]
    [InlineData("images load /missing.tar --cluster prod", 2, "FILE: There is no file /missing.tar")]
    [InlineData("images remove shop:1 --cluster prod", 2, "has no image docker.io/library/shop:1")]
    [InlineData("add-ons traefik --cluster prod --dry-run", 2, "Build a package with the add-ons")]
    [InlineData(Init + " --bgp", 2, "--bgp: .* Use --without-cni")]
    [InlineData(Init + " --bgp --without-cni --dry-run", 0, "Plan: ")]
    [InlineData(Init + " --interface can-reach=10.0.0.1", 2, "--interface: .* Leave it out")]
    [InlineData(Init + " --bgp=false --interface kubernetes-internal-ip --dry-run", 0, "Plan: ")]
    [InlineData(Init + " --interface interface=wl.*,ib0 --dry-run", 2, @"has no interface wl\.\*\|ib0 ")]
    [InlineData("upgrade --cluster prod -f --info", 2, "Name another with --version")]
    [InlineData("etcd save --name a", 2, "clusterpanel backups create")]
    [InlineData("init --help", 0, "Examples:\n  clusterpanel init ")]
    public async Task Command_InAPipe_HasItsExitCodeAndText(string line, int code, string text) =>
        Assert.Matches(text, await RunAsync(line, code));

    [Fact]
    public async Task Diff_ExportAndThenAnEdit_ExitsWith0And1()
    {
        var file = await RunAsync("export --cluster prod", 0);

        Assert.Empty(await RunAsync("diff --prune -f -", 0, file));
        Assert.Contains(
            "+ etcdQuotaGiB: 4",
            await RunAsync("diff -f -", 1, file.Replace("GiB: 2", "GiB: 4", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Diff_SecretBehindALinkOutOfTheFolder_IsNotRead()
    {
        Directory.CreateSymbolicLink(Path.Combine(_home, "link"), panel.DataDirectory);
        var text = BadApplies.File("files: [{path: /etc/kubernetes/files/a, contentFrom: 'file:link/master.key'}]");
        await File.WriteAllTextAsync(Path.Combine(_home, "a.yaml"), text, Stop);

        Assert.Contains("must be in the cluster file's folder", await RunAsync($"diff -f {_home}/a.yaml", 2), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Join_UnknownHostKey_NeedsItsOwnFlagAndIsAudited()
    {
        const string Join = "join --cluster prod --node 10.0.0.77 --passwd canary --yes --dry-run";
        var refusal = await RunAsync(Join, 2);
        Assert.Matches("Other users can see --passwd(.|\n)*10.0.0.77 +22 +SHA256:(.|\n)*--accept-new-host-keys", refusal);

        var known = Path.Combine(_home, "known");
        await File.WriteAllTextAsync(known, $"10.0.0.77 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI{new string('A', 43)}\n", Stop);
        Assert.Contains(known, await RunAsync($"{Join} --accept-new-host-keys --known-hosts {known}", 2), StringComparison.Ordinal);

        Assert.DoesNotContain("canary", refusal + await RunAsync($"{Join} --accept-new-host-keys", 0), StringComparison.Ordinal);
        using var audit = await panel.SendAsync(ApiRequest.Get("/audit?search=host-key.approve"));
        Assert.Contains("local administrator", await audit.Content.ReadAsStringAsync(Stop), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Join_HostByAddress_GoesByItsHostnameButNotInTheApi()
    {
        panel.Hosts.Extra["10.0.0.78"] = "hostname Alder";

        var plan = await RunAsync("join --cluster prod --node 10.0.0.78 --accept-new-host-keys --dry-run", 0);

        var hosts = JsonNode.Parse(await RunAsync("get hosts -o json", 0))!.AsArray();
        var host = hosts.Single(h => (string?)h!["address"] == "10.0.0.78")!;
        Assert.Equal("host-10-0-0-78", (string?)host["name"]);
        Assert.Contains("# alder: ", plan, StringComparison.Ordinal);
        Assert.DoesNotContain("host-10-0-0-78", plan, StringComparison.Ordinal);
        Assert.Matches(@"(?m)^alder +10\.0\.0\.78 ", await RunAsync("get hosts", 0));
        foreach (var name in new[] { "alder", "host-10-0-0-78" })
        {
            Assert.Contains("# alder: ", await RunAsync($"join --cluster prod --node {name} --dry-run", 0), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Yes_EveryCommandOfTheHelp_AcceptsIt()
    {
        var commands = await CommandsAsync("");

        Assert.Contains("backups create", commands);
        foreach (var command in commands)
        {
            // The surplus words fill the command's arguments, and keep it from running. One that takes a list lacks its cluster.
            var (_, refusal) = await ExecuteAsync($"{command} one two surplus --yes -y");
            Assert.Matches("'surplus'|Choose one with --cluster", refusal);
            Assert.DoesNotMatch("argument '(--yes|-y)'", $"{command}: {refusal}");
        }
    }

    [Fact]
    public async Task Login_TokenOnStandardInput_IsSavedPrivatelyUntilLogout()
    {
        await RunAsync($"login {panel.Root}", 2, "cpt_wrong", isLocal: false);
        await RunAsync($"login {panel.Root}", 0, panel.Token, isLocal: false);
        await RunAsync("get packages", 0, isLocal: false);
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite,
            new FileInfo(Path.Combine(_home, ".config/clusterpanel/login.json")).UnixFileMode
        );

        await RunAsync("logout", 0);
        Assert.Contains("clusterpanel login URL", await RunAsync("get packages", 2, isLocal: false), StringComparison.Ordinal);
    }

    [Fact]
    public async Task TokenFile_OfAPanelThatHasEnded_IsNeitherUsedNorAccepted()
    {
        var earlier = new TokenFile();
        earlier.Publish(_home, "https://[::]:8443");
        var (url, token) = TokenFile.Read(_home)!;
        earlier.Dispose();

        Assert.Equal("https://127.0.0.1:8443", url);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, new DirectoryInfo(_home).GetFiles().Single().UnixFileMode);
        Assert.Null(TokenFile.Read(_home));
        using var client = panel.NewBrowser(token);
        Assert.Equal(HttpStatusCode.Unauthorized, (await client.GetAsync("/api/v1/clusters", Stop)).StatusCode);
    }

    [Fact]
    public void Template_RangesAndConditions_AreFilledAsInGo()
    {
        const string Template =
            "networking:\n  dnsDomain: a.local\n  podSubnet: {{ .PodCIDR }}\nnames:\n  {{range .Masters -}}\n  - {{.}}\n  {{end -}}\n"
            + "  {{range .CertSANS -}}\n  - {{.}}\n  {{end -}}\n  - {{.VIP}}\n{{- if eq .Network \"cilium\" }}\n  - no\n{{- end }}\n";
        Dictionary<string, object?> spec = new() { ["podSubnet"] = "10.1.0.0/16" };

        SealosTemplate.AddTo(spec, Template, ["m1", "m2"], "calico");

        Assert.Equal(
            "networking:\n  dnsDomain: a.local\n  podSubnet: 10.1.0.0/16\nnames:\n  - m1\n  - m2\n  - 10.103.97.2\n",
            spec["kubeadmConfiguration"]
        );
        Assert.Equal("a.local", spec["dnsDomain"]);
        Assert.Contains(
            "{{.Nodes}}",
            Assert.Throws<CommandException>(() => SealosTemplate.AddTo(spec, "a: {{.Nodes}}", ["m1"], "")).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Example_OfTheManual_IsValid() =>
        Assert.Equal(
            ["env:HARBOR_PASSWORD", "file:oidc-ca.crt"],
            new ClusterFile(File.ReadAllText(Path.Combine(SourceTree.Root(), "examples/cluster.yaml"))).SecretNames
        );

    private async Task<List<string>> CommandsAsync(string parent)
    {
        if ((await RunAsync($"{parent} --help".Trim(), 0)).Split("\nCommands:\n") is not [_, var list])
        {
            return [parent];
        }

        var names = Regex.Matches(list, "^  ([a-z-]+) ", RegexOptions.Multiline).Select(m => $"{parent} {m.Groups[1]}".Trim());
        List<string> commands = [];
        foreach (var name in names)
        {
            commands.AddRange(await CommandsAsync(name));
        }

        return commands;
    }

    private async Task<string> RunAsync(string line, int code, string input = "", bool isLocal = true)
    {
        var (exitCode, text) = await ExecuteAsync(line, input, isLocal);
        Assert.True(exitCode == code, $"exit {exitCode}: {text}");
        return text;
    }

    private async Task<(int Code, string Text)> ExecuteAsync(string line, string input = "", bool isLocal = true)
    {
        var start = new ProcessStartInfo(
            "sh",
            ["-c", "exec dotnet \"$@\" 2>&1", "sh", typeof(CommandLine).Assembly.Location, .. line.Split(' ')]
        )
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            Environment =
            {
                ["HOME"] = _home,
                ["XDG_CONFIG_HOME"] = null,
                ["CLUSTERPANEL_URL"] = null,
                ["CLUSTERPANEL_TOKEN"] = null,
                ["Panel__DataDirectory"] = isLocal ? panel.DataDirectory : _home,
            },
        };
        using var process = Process.Start(start)!;
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        var text = await process.StandardOutput.ReadToEndAsync(Stop);
        await process.WaitForExitAsync(Stop);
        return (process.ExitCode, text);
    }
}
