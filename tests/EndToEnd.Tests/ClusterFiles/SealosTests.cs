using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Sealos' command lines, on the last lab host, which has the installed package.</summary>
public sealed class SealosTests
{
    private const string Template = """
        apiVersion: kubeadm.k8s.io/v1beta1
        kind: ClusterConfiguration
        kubernetesVersion: {{.Version}}
        controlPlaneEndpoint: "{{.ApiServer}}:6443"
        imageRepository: {{.Repo}}
        networking: {dnsDomain: shop.local, podSubnet: "{{.PodCIDR}}", serviceSubnet: "{{.SvcCIDR}}" }
        apiServer:
          extraArgs: {event-ttl: 2h}
          certSANs:
          - 127.0.0.1
          - {{.ApiServer}}
          {{range .Masters -}}
          - {{.}}
          {{end -}}
          - {{.VIP}}
        """;

    private static readonly string Tool = Path.Combine(Repository.Root, "lab", "hosts");
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(30);

    [Fact]
    public async Task Manual_TypedOnATerminal_CreatesChangesAndResetsACluster()
    {
        await using var lab = await InstallAsync(7);
        var page = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "coming-from-sealos.md"),
            TestContext.Current.CancellationToken
        );
        var blocks = Regex
            .Matches(page.Replace("10.203.0.", lab.Hosts[0].Address[..^2], StringComparison.Ordinal), "```sh\n([^`]*)```")
            .Select(m => m.Groups[1].Value)
            .ToList();

        Assert.Matches("(?s)SHA256:.*Plan: Create.*█.*Succeeded", await TypeAsync(lab, blocks[0], questions: 2));
        await TypeAsync(lab, blocks[1], questions: 3);
        var nodes = await lab.RunAsync(
            "h1",
            $"{Life.Kubectl} get nodes --no-headers | awk '$2 == \"Ready\" && $5 == \"v1.17.5\" {{ print $1 }}' | xargs"
        );
        Assert.Equal("h1 h2 h4 h5 h6", nodes.Trim());
        await TypeAsync(lab, string.Concat(blocks.Skip(2)), questions: 0);

        Assert.All(await Task.WhenAll(lab.Hosts.Select(h => lab.TryAsync(h.Name, "test -e /etc/kubernetes/kubelet.conf"))), Assert.False);
    }

    [Fact]
    public async Task Script_WrongPasswordThenKeyUrlAndTemplate_CreatesWhatTheFlagsSay()
    {
        await using var lab = await InstallAsync(2);
        var (master, panel) = (lab.Hosts[0].Address, lab.Hosts[1]);
        var key = await lab.RunAsync(
            panel.Name,
            "cat > /root/template; ssh-keygen -q -t ed25519 -N phrase -f /root/key; cat /root/key.pub",
            Template
        );
        await lab.RunAsync("h1", "mkdir -p -m 700 /root/.ssh; cat >> /root/.ssh/authorized_keys", key);
        await SendAsync("h1", await RealPackage.WithDockerAsync("1.17"), "/data/kube1.17.5.tar.gz");
        await SendAsync("h1", "/bin/busybox", "/data/busybox");
        await lab.RunAsync("h1", "chmod +x /data/busybox; systemd-run /data/busybox httpd -f -p 8000 -h /data");
        var script = $"""
            cd /root; ssh-keyscan {master} > known
            init="clusterpanel init --master {master}:22 --pkg-url http://{master}:8000/kube1.17.5.tar.gz --known-hosts known --yes"
            if $init --passwd wrong; then exit 1; fi
            $init --pk key --pk-passwd phrase --kubeadm-config template --vip 10.200.0.2 --apiserver api.shop.example \
              --podcidr 10.244.0.0/16 --svccidr 10.96.0.0/12 --cert-sans k8s.shop.example --without-cni
            """;

        var output = await Shell.RunAsync(Tool, ["exec", panel.Name, "sh", "-ec", script], Limit);

        Assert.DoesNotContain('\e', output);
        var stored = await lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system get configmap kubeadm-config -o yaml");
        Assert.All(
            ["event-ttl: 2h", "shop.local", "10.200.0.2", "api.shop.example:6443", "10.244.0.0/16", "10.96.0.0/12", "k8s.shop.example"],
            value => Assert.Contains(value, stored, StringComparison.Ordinal)
        );
        Assert.Equal("daemonset.apps/kube-proxy\n", await lab.RunAsync("h1", $"{Life.Kubectl} get daemonsets -A -o name"));
    }

    private static async Task<LabHosts> InstallAsync(int hosts)
    {
        Assert.SkipWhen(Scenario.NotFull is not null, Scenario.NotFull ?? "");
        var package = await RealPackage.WithDockerAsync("1.17");
        var version = (await Shell.RunAsync(Path.Combine(Repository.Root, "build", "version"), [], Limit)).Trim();
        var deb = Path.Combine(Repository.Root, "artifacts", "packages", $"clusterpanel_{version}_amd64.deb");
        Assert.SkipUnless(File.Exists(deb), "needs the Debian package: run ./package first");
        var lab = await LabHosts.UpAsync(hosts);
        await SendAsync(lab.Hosts[^1].Name, deb, "/data/clusterpanel.deb");
        await SendAsync(lab.Hosts[^1].Name, package, "/data/kube1.17.5.tar.gz");
        await lab.RunAsync(lab.Hosts[^1].Name, "apt-get install -y /data/clusterpanel.deb");
        return lab;
    }

    private static Task<string> SendAsync(string host, string file, string to) =>
        Shell.RunAsync("sh", ["-c", $"'{Tool}' exec {host} install -D -m 644 /dev/stdin {to} < '{file}'"], Limit);

    // Answers each question with yes. A warning about the lab's disk can come late, and add one.
    private static async Task<string> TypeAsync(LabHosts lab, string commands, int questions)
    {
        using var limit = new CancellationTokenSource(Limit);
        string[] line =
        [
            "exec",
            lab.Hosts[^1].Name,
            "env",
            "TERM=xterm",
            "LANG=C.UTF-8",
            "script",
            "-qefc",
            $"set -e; cd /root; stty rows 40 cols 120\n{commands}",
            "/dev/null",
        ];
        using var process = Process.Start(
            new ProcessStartInfo(Tool, line) { RedirectStandardInput = true, RedirectStandardOutput = true }
        )!;
        var (screen, buffer, answered) = (new StringBuilder(), new char[4096], 0);
        while (await process.StandardOutput.ReadAsync(buffer, limit.Token) is > 0 and var count)
        {
            if (Regex.Count(screen.Append(buffer, 0, count).ToString(), @"\[y/N\]") > answered)
            {
                answered++;
                await process.StandardInput.WriteLineAsync("y");
            }
        }

        await process.WaitForExitAsync(limit.Token);
        var text = screen.ToString();
        await File.AppendAllTextAsync(Path.Combine(Repository.Output, "sealos-terminal.log"), text, limit.Token);
        Assert.True(
            process.ExitCode == 0 && (questions == 0 ? answered == 0 : answered >= questions),
            $"exit {process.ExitCode}, {answered} questions: {text[Math.Max(0, text.Length - 3000)..]}"
        );
        return text;
    }
}
