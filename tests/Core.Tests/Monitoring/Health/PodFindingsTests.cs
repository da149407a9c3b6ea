using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using static ClusterPanel.Core.Monitoring.HealthLevel;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class PodFindingsTests
{
    private const string Ports = " Check that the firewalls on and between these nodes allow 8472/udp.";

    private readonly JudgedCluster _cluster = new();

    public PodFindingsTests()
    {
        _cluster.Pods(SystemWorkloadKind.Dns, 2, 2);
        _cluster.View = _cluster.View with { Work = new(_cluster.Now, new Dictionary<string, LeaderLease>(), [], null) };
        Work(w => w with { Dns = new([("h1", "10.9.0.1"), ("h4", "10.9.0.4")]) });
    }

    [Theory]
    [InlineData("5", "Pod traffic of h5 is lost on its way to or from h1, h4.")]
    [InlineData("4", "Pod traffic of h4 is lost on its way to or from h1, h2, h3, h5.")]
    [InlineData("45", "Pod traffic of h4, h5 is lost on its way to or from h1, h2, h3.")]
    [InlineData("12345", "Pod traffic between all nodes is lost, unless a NetworkPolicy isolates the pods of the DNS.")]
    public void Judge_PacketsOfNodesAreDropped_NamesThemAndThePortsButNotTheDns(string cut, string expected)
    {
        See(from => "port 8472/udp\n" + Try(from, '1') + Try(from, '4'));
        _cluster.Reports(5, "part dns h5 silent");

        Lasts(30);

        _cluster.Is(Degraded, expected + Ports);
        string Try(char from, char to) =>
            from == to ? "" : $"pod 10.9.0.{to} {(cut.Any(c => c == from || c == to) ? "lost" : "reached")}\n";
    }

    [Fact]
    public void Judge_PolicyLetsOnlyPodsReachTheDns_IsHealthy()
    {
        See(_ => "pod 10.9.0.1 lost\npod 10.9.0.4 lost");
        _cluster.Reports(5, "part dns h5 silent");
        _cluster.Hosts(h => h with { DnsPolicy = "networkpolicy/dns-from-pods" });

        Lasts(300);

        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_WorkerIsDeadButStillReady_BlamesNoFirewall()
    {
        See(_ => "pod 10.9.0.4 lost\nkubelet h4");
        _cluster.Hosts(h => h with { Surroundings = [.. h.Surroundings.Where(s => s.Node != _cluster[4])] });

        Lasts(30);

        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_OneMasterCannotReachAKubelet_NamesBothAndThePort()
    {
        See(n => n == '2' ? "kubelet h4 no route to host\nkubelet stranger" : "");

        Lasts(30);

        _cluster.Is(
            Degraded,
            "kubectl logs and kubectl exec fail for pods on h4: the API server on h2 cannot reach kubelet on port 10250. "
                + "It says \"no route to host\"."
        );
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("leaked addresses", " Pods that are gone still hold its addresses.")]
    public void Judge_SandboxesKeepFailing_QuotesKubelet(string seen, string cause)
    {
        See(_ => seen);
        Work(w => w with { FailedSandboxes = [new("h3", "a/b", "anything")] });

        Lasts(30);
        Lasts(30);

        Assert.Equal(Remedy.Repair, _cluster.Is(Degraded, "No new pod starts on h3. For a/b, kubelet says \"anything\"." + cause)!.Remedy);
    }

    [Fact]
    public void Judge_DnsExitsWithALoopbackNameserver_QuotesItAndNamesTheFile()
    {
        See(_ => "resolver 127.0.0.1 /etc/resolv.conf");
        SystemWorkload dns = new(SystemWorkloadKind.Dns, 2, 1) { Failure = new("h4", "coredns-1", "Loop") { HasExited = true } };
        _cluster.View = _cluster.View with { State = _cluster.View.State! with { Workloads = [dns] } };

        Lasts(60);

        _cluster.Is(
            Degraded,
            "The cluster's DNS has 1 of 2 pods ready. coredns-1 exits with \"Loop\". /etc/resolv.conf on h4 has the loopback address "
                + "127.0.0.1, so CoreDNS forwards to itself. Give kubelet a file with the real nameservers (resolvConf), "
                + "and delete the pod."
        );
    }

    [Fact]
    public void Judge_DnsOnOneNode_IsANoteWithAButton()
    {
        Work(w => w with { Dns = w.Dns! with { IsCrowded = true } });

        var note = _cluster.Is(Healthy, "All pods of the cluster's DNS run on h1. If it fails, no name resolves until they are replaced.");

        Assert.Equal(Remedy.SpreadDns, note!.Remedy);
    }

    private void Lasts(int seconds)
    {
        _cluster.Is(Healthy);
        _cluster.Pass(seconds);
        Work(w => w with { ReadAt = _cluster.Now });
    }

    private void Work(Func<ClusterWork, ClusterWork> change) => _cluster.View = _cluster.View with { Work = change(_cluster.View.Work!) };

    private void See(Func<char, string> output)
    {
        var spec = _cluster.Cluster.Spec;
        _cluster.Hosts(h =>
            h with
            {
                Surroundings = [.. spec.Members.Select(m => PodProbes.Parse(spec, m, HostAnswer.Lines(output(m.NodeName[1]))))],
            }
        );
    }
}
