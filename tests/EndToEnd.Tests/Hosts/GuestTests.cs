using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>What hosts made of namespaces cannot show: swap, kernel settings, modules, IPVS, and all of these after a reboot.</summary>
[Slow]
public sealed class GuestTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    // One line each: active swap areas, lines of fstab, values, relevant kernel modules.
    private const string Look = """
        echo "swap: $(sed 1d /proc/swaps | cut -d ' ' -f 1 | xargs)"
        sed 's/^/fstab: /' /etc/fstab
        for v in net/ipv4/ip_forward net/bridge/bridge-nf-call-iptables net/bridge/bridge-nf-call-ip6tables vm/swappiness; do
          echo "$v: $(cat /proc/sys/$v 2>/dev/null || echo none)"
        done
        for m in br_netfilter ip_vs ip_vs_rr ip_vs_sh ip_vs_wrr overlay; do [ ! -d /sys/module/$m ] || echo "module: $m"; done
        mountpoint /srv/scratch
        """;

    // The owner's containerd has loaded overlay.
    private const string Owners = """
        swap: /swapfile
        fstab: # made by hand
        fstab: /swapfile   none           swap    sw                0  0
        fstab: 
        fstab: tmpfs       /srv/scratch   tmpfs   size=16m,nodev    0  0
        net/ipv4/ip_forward: 0
        net/bridge/bridge-nf-call-iptables: none
        net/bridge/bridge-nf-call-ip6tables: none
        vm/swappiness: 10
        module: overlay
        /srv/scratch is a mountpoint

        """;

    private const string Ours = """
        swap: 
        fstab: # made by hand
        fstab: #clusterpanel# /swapfile   none           swap    sw                0  0
        fstab: 
        fstab: tmpfs       /srv/scratch   tmpfs   size=16m,nodev    0  0
        net/ipv4/ip_forward: 1
        net/bridge/bridge-nf-call-iptables: 1
        net/bridge/bridge-nf-call-ip6tables: 1
        vm/swappiness: 10
        module: br_netfilter
        module: ip_vs
        module: ip_vs_rr
        module: overlay
        /srv/scratch is a mountpoint

        """;

    // The owner's own container runtime: the cluster uses it, and it keeps its content.
    private const string OwnContainerd = """
        tar -C / -xz --no-same-owner
        mkdir -p /etc/containerd
        containerd config default | sed "s/^\( *SystemdCgroup = \).*/\1DRIVER/" > /etc/containerd/config.toml
        systemctl daemon-reload
        systemctl enable -q --now containerd
        mkdir /tmp/image
        cd /tmp/image
        config=$(head -c 32 /dev/zero | sha256sum | cut -c 1-64).json
        echo "{\"config\": {} }" > $config
        echo "[{\"Config\": \"$config\", \"RepoTags\": [\"owner.local/tool:1\"], \"Layers\": []}]" > manifest.json
        tar -cf - . | ctr -n k8s.io images import -
        rm -r /tmp/image
        """;

    private const string Images = "ctr -n k8s.io images ls -q";

    // The modules that kube-proxy's documentation requires for IPVS.
    private const string IpvsForKubeProxy = """
        printf '%s\n' ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh nf_conntrack > /etc/modules-load.d/kube-proxy.conf
        modprobe -a ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh nf_conntrack 2>/dev/null || :
        """;

    // User Mode Linux computes quickly enough for a master, but has one CPU.
    private const string SmallMaster = """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: InitConfiguration
        nodeRegistration:
          ignorePreflightErrors: [NumCPU, Mem]
        """;

    [Fact]
    public async Task Create_MasterWithCgroupV2_RunsKubernetes137WithoutPermissionForV1()
    {
        Assert.SkipWhen(LabGuest.Missing is not null, LabGuest.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(1);
        await using var guest = await LabGuest.UpAsync("g1", "--uml", "--mem", "1G");
        await guest.RunAsync("chpasswd", scenario.Passwords);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync(), new NewHost(guest.Name, guest.Address));
        var package = await LabPackage.SimulatorAsync("1.37.0");
        var request = await scenario.RequestAsync([hosts[1]], 1, package);
        request.Settings = request.Settings with { KubeadmConfiguration = SmallMaster };

        var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
        var deployment = await scenario.StartAsync(request);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(15));

        Assert.Equal("v2", Cell(report, "g1", "cgroup"));
        Assert.Equal(
            "v1.37.0",
            (await guest.RunAsync($"{Life.Kubectl} get nodes -o 'jsonpath={{.items[*].status.nodeInfo.kubeletVersion}}'")).Trim()
        );
        Assert.Equal("0\n", await guest.RunAsync("grep -c failCgroupV1 /var/lib/kubelet/config.yaml || :"));
    }

    [Fact]
    public async Task Create_WorkerWithSwapAndSettingsOfItsOwner_ServesByIpvsAfterARebootAndIsRestored()
    {
        Assert.SkipWhen(LabGuest.Missing is not null, LabGuest.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(1);
        await using var guest = await LabGuest.UpAsync("g1", "--mem", "1G");
        await guest.RunAsync("chpasswd", scenario.Passwords);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync(), new NewHost(guest.Name, guest.Address));
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        await OwnContainerdAsync(guest, (await scenario.Backend.Deployments.PreviewAsync(request, None)).Plan.Spec.CgroupDriver);
        await guest.RunAsync(OperatorsThings.Text);
        var before = await guest.RunAsync(Look);
        var images = await guest.RunAsync(Images);
        var whole = await guest.SnapshotAsync();

        var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
        var deployment = await scenario.StartAsync(request);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(15));
        var after = await guest.RunAsync(Look);
        var rules = await guest.RunAsync("ipvsadm -Sn");
        var spec = (await scenario.Backend.Clusters.FindAsync(deployment.ClusterId, None))!.Spec;
        await guest.RebootAsync(scenario, spec);

        Assert.Equal("/swapfile", Cell(report, "g1", "swap"));
        Assert.Equal("IPVS", Cell(report, "g1", "load-balancer"));
        Assert.Equal(Owners, before);
        Assert.Equal(Ours, after);
        Assert.Equal(LoadBalancerKind.Ipvs, Assert.Single(spec.Workers).LoadBalancer);
        Assert.Equal($"-A -t {spec.VirtualIp}:6443 -s rr\n-a -t {spec.VirtualIp}:6443 -r {hosts[0].Address}:6443 -m -w 1\n", rules);
        Assert.Equal(Ours, await guest.RunAsync(Look));
        Assert.Equal(rules, await guest.RunAsync("ipvsadm -Sn"));

        await scenario.DoAsync(new ResetCluster(deployment.ClusterId, []), TimeSpan.FromMinutes(10));
        await IsAsBeforeAsync();
        await guest.RebootAsync();
        await IsAsBeforeAsync();

        async Task IsAsBeforeAsync()
        {
            Assert.Equal(Owners, await guest.RunAsync(Look));
            var differences = string.Join('\n', HostSnapshot.Compare(whole, await guest.SnapshotAsync()));
            Assert.True(differences.Length == 0, differences);
            Assert.Contains("owner.local/tool:1", images, StringComparison.Ordinal);
            Assert.Equal(images, await guest.RunAsync(Images));
        }
    }

    [Fact]
    public async Task Create_BareWorker_ServesByIpvsWithThePanelsPrograms()
    {
        const string Tools = "/usr/local/lib/clusterpanel-tools";
        Assert.SkipWhen(LabGuest.Missing is not null, LabGuest.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(1);
        await using var guest = await LabGuest.UpAsync("g1", "--mem", "1G");
        await guest.MakeBareAsync();
        await guest.RunAsync("chpasswd", scenario.Passwords);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync(), new NewHost(guest.Name, guest.Address));
        var vip = "10.103.97.2:6443";

        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, Scenario.Simulator!);
        await guest.RebootAsync();

        await UntilAsync(guest, $"{Tools}/bin/curl -sf --max-time 5 --cacert /etc/clusterpanel/ca.crt https://{vip}/readyz");
        Assert.Equal(
            $"-A -t {vip} -s rr\n-a -t {vip} -r {hosts[0].Address}:6443 -m -w 1\n",
            await guest.RunAsync($"{Tools}/bin/ipvsadm -Sn")
        );
        await scenario.DoAsync(new ResetCluster(id, []), TimeSpan.FromMinutes(10));
        Assert.Equal("", await guest.RunAsync($"grep -s TCP /proc/net/ip_vs; ls -d {Tools}* || :"));
    }

    [Fact]
    public async Task KubeProxyInIpvsMode_RealKubernetes_DoesNotChangeTheVip()
    {
        Assert.SkipWhen(LabGuest.Missing is not null, LabGuest.Missing ?? "");
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(1);
        await using var guest = await LabGuest.UpAsync("g1", "--mem", "1500M");
        await guest.RunAsync("chpasswd", scenario.Passwords);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync(), new NewHost(guest.Name, guest.Address));
        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 1, await RealPackage.OfAsync("1.34")));
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(45));
        var spec = (await scenario.Backend.Clusters.FindAsync(deployment.ClusterId, None))!.Spec;
        var vip = $"{spec.VirtualIp}:6443";
        var ours = $"ipvsadm -Sn | grep -F -e '{vip}'";
        var rules = await guest.RunAsync(ours);
        var api = "10.96.0.1:443";

        await guest.RunAsync(IpvsForKubeProxy);
        await scenario.Lab.RunAsync(
            "h1",
            $"{Life.Kubectl} -n kube-system get configmap kube-proxy -o yaml "
                + $"| sed 's/^    mode: .*/    mode: ipvs/' | {Life.Kubectl} apply -f - 2>&1"
        );
        await RestartKubeProxyAsync(scenario);
        await UntilAsync(guest, $"ipvsadm -Sn | grep -qF '{api}'");
        await IsServedAsync(guest, vip, spec.VirtualIp, ours, rules);

        await RestartKubeProxyAsync(scenario);
        await UntilAsync(guest, $"crictl ps --name kube-proxy -q | grep -q .");
        await IsServedAsync(guest, vip, spec.VirtualIp, ours, rules);

        await guest.RunAsync(
            $"ipvsadm -Sn | awk '$1 == \"-A\" && $3 != \"{vip}\" {{ print $2, $3 }}' "
                + "| while read -r kind service; do ipvsadm -D $kind $service; done"
        );
        await IsServedAsync(guest, vip, spec.VirtualIp, ours, rules);
        // Without a change, kube-proxy 1.34.3 restores its services only after an hour (kubernetes#134147).
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create service clusterip change --tcp=80");
        await UntilAsync(guest, $"ipvsadm -Sn | grep -qF '{api}'");

        await guest.RebootAsync();
        await UntilAsync(guest, $"curl -sf --max-time 5 --cacert /etc/clusterpanel/ca.crt https://{vip}/readyz");
        await UntilAsync(guest, $"ipvsadm -Sn | grep -qF '{api}'");
        await IsServedAsync(guest, vip, spec.VirtualIp, ours, rules);
        Assert.Equal($"-A -t {vip} -s rr\n-a -t {vip} -r {hosts[0].Address}:6443 -m -w 1\n", rules);
    }

    // The stand-in ends with its manifest, as a pod would. It keeps adding a master without weight, which the panel does not know.
    [Fact]
    public async Task TakeOver_WorkerWithLvscare_HandsOverTheIpvsServiceWithoutAFailedRequest()
    {
        Assert.SkipWhen(LabGuest.Missing is not null, LabGuest.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(1);
        await using var guest = await LabGuest.UpAsync("g1", "--mem", "1G");
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, Scenario.Simulator!);
        var spec = (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec;
        spec = spec with
        {
            Members = [.. spec.Members, new(Guid.NewGuid(), "g1", "g1", guest.Address, NodeRole.Worker, LoadBalancerKind.Ipvs)],
        };
        var commands = TakeOverPlan
            .Build(new(id, spec, null), new(spec, [], []), new(spec))
            .Stages.SelectMany(s => s.Hosts)
            .SelectMany(h => h.Commands);
        var (vip, master) = ($"{spec.VirtualIp}:6443", $"{hosts[0].Address}:6443");
        await guest.RunAsync(
            $$"""
            mkdir -p /etc/kubernetes/manifests /var/lib/clusterpanel/before
            touch /etc/kubernetes/manifests/kube-sealyun-lvscare.yaml /var/lib/clusterpanel/before/done
            ip route add {{spec.VirtualIp}} via {{guest.Address}}
            cp /bin/dash /root/lvscare
            systemd-run -q /root/lvscare -c 'while [ -e /etc/kubernetes/manifests/kube-sealyun-lvscare.yaml ]; do
              ipvsadm -A -t {{vip}} -s rr; ipvsadm -a -t {{vip}} -r {{master}} -m; ipvsadm -a -t {{vip}} -r {{guest.Address}}:6443 -m -w 0
              sleep 5; done'
            """
        );
        await UntilAsync(guest, "ipvsadm -Sn | grep -e '-w 0'");
        await guest.RunAsync(
            $"systemd-run -q --unit client sh -c 'while sleep 0.2; do curl -sk -m 5 https://{vip}/readyz || : > /root/failed; done'"
        );

        await guest.RunAsync(Script("stop-lvscare"));
        Assert.Equal("right\n", await guest.RunAsync(Script("lvscare")));
        await guest.RunAsync(Script("install"), await scenario.Lab.RunAsync("h1", "cat /etc/kubernetes/pki/ca.crt"));

        await UntilAsync(guest, "! ipvsadm -Sn | grep -e '-w 0'");
        await IsServedAsync(guest, vip, spec.VirtualIp, "ipvsadm -Sn", $"-A -t {vip} -s rr\n-a -t {vip} -r {master} -m -w 1\n");
        await guest.RunAsync("systemctl is-active client && [ ! -e /root/failed ]");

        string Script(string key) => commands.Single(c => c.Key == key).Script;
    }

    private static Task<string> RestartKubeProxyAsync(Scenario scenario) =>
        scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system delete pod -l k8s-app=kube-proxy --wait=false");

    private static Task UntilAsync(LabGuest guest, string script) =>
        Poll.UntilAsync(() => guest.TryAsync(script), $"on {guest.Name}: {script}", TimeSpan.FromMinutes(8));

    // For twenty seconds every request succeeds, the rules stay, and no interface has the virtual IP.
    private static async Task IsServedAsync(LabGuest guest, string vip, string address, string look, string rules)
    {
        await guest.RunAsync(
            "for i in $(seq 10); do "
                + $"curl -sf -o /dev/null --max-time 5 --cacert /etc/clusterpanel/ca.crt https://{vip}/readyz || exit 1; sleep 2; done"
        );
        Assert.Equal(rules, await guest.RunAsync(look));
        Assert.Equal("", await guest.RunAsync($"ip -o -4 address show | grep -F {address} || :"));
    }

    private static Task<string> OwnContainerdAsync(LabGuest guest, CgroupDriver driver) =>
        guest.PipeAsync(
            $"tar -xzOf '{Scenario.Simulator}' kube/containerd/cri-containerd-cni-linux.tar.gz",
            OwnContainerd.Replace("DRIVER", driver == CgroupDriver.Systemd ? "true" : "false", StringComparison.Ordinal)
        );

    private static string Cell(Core.Preflight.PreflightReport report, string host, string check) =>
        report.Rows.Single(r => r.HostName == host)[check].Measured.English;
}
