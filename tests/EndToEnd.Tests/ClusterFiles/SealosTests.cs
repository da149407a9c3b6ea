using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Sealos' command lines, with the packages of ./package and Kubernetes 1.17.</summary>
[Slow]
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

    private const string Application = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: shop}
        spec:
          replicas: 3
          selector: {matchLabels: {app: shop}}
          template:
            metadata: {labels: {app: shop}}
            spec:
              terminationGracePeriodSeconds: 1
              containers: [{name: shop, image: "lab/hostgw:1.0", command: [sleep, "100000"]}]
        """;

    private const string RestoreOfThePanelsHost = """
        panel=$(systemctl show --property=MainPID clusterpanel)
        kubectl create configmap kept
        clusterpanel backups new-key --yes > /dev/null
        clusterpanel backups create --yes
        kubectl delete configmap kept
        clusterpanel backups restore "$(clusterpanel get backups | awk 'NR == 2 { print $1 }')" --yes
        kubectl get configmap kept
        test "$(systemctl show --property=MainPID clusterpanel)" = "$panel"
        """;

    private static readonly string Tool = Path.Combine(Repository.Root, "lab", "hosts");
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(30);

    [Fact]
    public async Task Manual_TypedOnATerminal_CreatesChangesAndResetsACluster()
    {
        var (program, package) = (await PackagedAsync("clusterpanel-{0}-linux-amd64.bin"), await RealPackage.WithDockerAsync("1.17"));
        await using var lab = await LabHosts.UpAsync(6);
        await Task.WhenAll(lab.Hosts.Select(h => OwnersDocker.InstallAsync(lab, h.Name, package)));
        var containers = await Task.WhenAll(lab.Hosts.Select(h => OwnersDocker.RunsSinceAsync(lab, h.Name)));
        await SendAsync("h1", program, $"/root/{Path.GetFileName(program)}");
        await SendAsync("h1", package, "/root/kube1.17.5.tar.gz");
        var page = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "coming-from-sealos.md"),
            TestContext.Current.CancellationToken
        );
        var blocks = Regex
            .Matches(page.Replace("10.203.0.", lab.Hosts[0].Address[..^2], StringComparison.Ordinal), "```sh\n([^`]*)```")
            .Select(m => m.Groups[1].Value)
            .ToList();

        var created = await TypeAsync(lab, blocks[0] + blocks[1], questions: 2);
        Assert.Matches("(?s)No panel runs here.*SHA256:.*Plan: Create.*The panel runs on h1.*█.*Succeeded", created);
        Assert.DoesNotContain("host-10-", created, StringComparison.Ordinal);
        Assert.Equal("h1 h2 h3 h4 h5 h6", await ReadyAsync());

        await lab.ApplyAsync("h1", Application);
        await lab.RunAsync("h1", $"{Life.Kubectl} rollout status deployment/shop --timeout 100s");
        Assert.DoesNotContain("Risk:", await TypeAsync(lab, blocks[2], questions: 2), StringComparison.Ordinal);
        Assert.Equal("h1 h4", await ReadyAsync());

        await TypeAsync(lab, blocks[3], questions: 2);
        Assert.Equal("h1 h2 h3 h4 h5 h6", await ReadyAsync());

        await TypeAsync(lab, blocks[4] + blocks[5], questions: 0);
        Assert.All(await Task.WhenAll(lab.Hosts.Select(h => lab.TryAsync(h.Name, "test -e /etc/kubernetes/kubelet.conf"))), Assert.False);

        await TypeAsync(lab, blocks[6], questions: 1);
        Assert.Equal("h1 h4", await ReadyAsync());
        Assert.Matches(@"(?s)Setup code: .*default +Ready", await TypeAsync(lab, blocks[7], questions: 0));
        Assert.Equal(8, blocks.Count);
        await TypeAsync(lab, RestoreOfThePanelsHost, questions: 0);
        Assert.Equal(containers, await Task.WhenAll(lab.Hosts.Select(h => OwnersDocker.RunsSinceAsync(lab, h.Name))));

        async Task<string> ReadyAsync() =>
            (
                await lab.RunAsync("h1", $"{Life.Kubectl} get nodes | awk '$2 == \"Ready\" && $5 == \"v1.17.5\" {{ print $1 }}' | xargs")
            ).Trim();
    }

    [Fact]
    public async Task Script_WrongPasswordThenKeyUrlAndTemplate_CreatesWhatTheFlagsSay()
    {
        var (deb, package) = (await PackagedAsync("clusterpanel_{0}_amd64.deb"), await RealPackage.WithDockerAsync("1.17"));
        await using var lab = await LabHosts.UpAsync(2);
        var (master, panel) = (lab.Hosts[0].Address, lab.Hosts[1]);
        await SendAsync(panel.Name, deb, "/data/clusterpanel.deb");
        await lab.RunAsync(panel.Name, "apt-get install -y /data/clusterpanel.deb");
        var key = await lab.RunAsync(
            panel.Name,
            "cat > /root/template; ssh-keygen -q -t ed25519 -N phrase -f /root/key; cat /root/key.pub",
            Template
        );
        await lab.RunAsync("h1", "mkdir -p -m 700 /root/.ssh; cat >> /root/.ssh/authorized_keys", key);
        await SendAsync("h1", package, "/data/kube1.17.5.tar.gz");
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

    private static async Task<string> PackagedAsync(string name)
    {
        var version = (await Shell.RunAsync(Path.Combine(Repository.Root, "build", "version"), [], Limit)).Trim();
        var file = Path.Combine(Repository.Root, "artifacts", "packages", name.Replace("{0}", version, StringComparison.Ordinal));
        Assert.SkipUnless(File.Exists(file), "needs the panel's packages: run ./package first");
        return file;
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
            lab.Hosts[0].Name,
            "env",
            "HOME=/root",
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
            await File.AppendAllTextAsync(Path.Combine(Repository.Output, "sealos-terminal.log"), buffer.AsMemory(0, count), limit.Token);
            if (Regex.Count(screen.Append(buffer, 0, count).ToString(), @"\[y/N\]") > answered)
            {
                answered++;
                await process.StandardInput.WriteLineAsync("y");
            }
        }

        await process.WaitForExitAsync(limit.Token);
        var text = screen.ToString();
        Assert.True(
            process.ExitCode == 0 && (questions == 0 ? answered == 0 : answered >= questions),
            $"exit {process.ExitCode}, {answered} questions: {text[Math.Max(0, text.Length - 3000)..]}"
        );
        return text;
    }
}
