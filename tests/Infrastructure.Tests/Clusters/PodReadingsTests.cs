using System.Net;
using ClusterPanel.Infrastructure.Clusters;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

public sealed class PodReadingsTests : IDisposable
{
    private const string Ready = "'conditions':[{'type':'Ready','status':'True'}]";
    private const string Crashed = "'state':{'waiting':{'reason':'CrashLoopBackOff'}},'lastState':{'terminated':{'reason':";

    private readonly ClusterApiBench _bench = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(376, " abcdef.0123456789abcdef")]
    [InlineData(377, "")]
    public void Quote_TooLong_NeverEndsWithAPartOfASecret(int before, string end)
    {
        var start = new string('x', before);

        Assert.Equal(start + end, ApiText.Line($"{start} abcdef.0123456789abcdef is refused"));
    }

    [Theory]
    [InlineData("", "", 1, true)]
    [InlineData("'cni.projectcalico.org/podIP':''", ",'containers':[{'resources':{'limits':{'memory':'128Mi'}}}]", 1, true)]
    [InlineData("", "", 3, false)]
    [InlineData("'k8s.v1.cni.cncf.io/networks':'x'", "", 1, false)]
    [InlineData("", ",'runtimeClassName':'x'", 1, false)]
    [InlineData("", ",'securityContext':{'sysctls':[{}]}", 1, false)]
    [InlineData("", ",'containers':[{'resources':{'limits':{'memory':'128m'}}}]", 1, false)]
    public async Task Sandboxes_PodHasFailed_CountsIfItIsOrdinaryAndStillHasNone(string annotations, string spec, int pulledOn, bool counts)
    {
        using var client = Client(
            (
                "/pods?",
                $"{{'metadata':{{'namespace':'a','name':'b','uid':'1','annotations':{{ {annotations} }} }},"
                    + $"'spec':{{'nodeName':'m2'{spec} }} }}"
            ),
            ("SandBox", Event(2)),
            ("Pulling", Event(pulledOn))
        );

        var found = await FailedSandboxes.ReadAsync(_bench.Cluster.Spec, client, Token);

        Assert.Equal(counts ? [new("m2", "a/b", "Failed: anything")] : [], found!);
        static string Event(int day) =>
            $"{{'involvedObject':{{'uid':'1'}},'lastTimestamp':'2026-01-0{day}',"
            + "'message':'Failed: rpc error: code = Unknown desc = anything'}";
    }

    [Theory]
    [InlineData("m1", "", "", true, true)]
    [InlineData("m2", "", "", false, true)]
    [InlineData("m2", "{'effect':'NoExecute'}", "", false, false)]
    [InlineData("m1", "", "{'key':'own','effect':'NoSchedule'}", false, false)]
    [InlineData("m1", "{'key':'own'}", "{'key':'own','effect':'NoSchedule'}", true, true)]
    public async Task Dns_Placement_IsWorthANoteOnlyIfAnotherNodeCanTakeIt(
        string second,
        string tolerations,
        string taints,
        bool isCrowded,
        bool isSlow
    )
    {
        using var client = Client(
            ("/pods?", $"{Pod("m1")},{Pod(second)}"),
            (
                "/deployments?",
                $"{{'metadata':{{'name':'coredns'}},'spec':{{'template':{{'spec':{{'tolerations':[{tolerations}] }} }} }} }}"
            ),
            ("/nodes?", $"{{'metadata':{{'name':'m1'}} }},{{'metadata':{{'name':'m2'}},'spec':{{'taints':[{taints}] }} }}")
        );

        var dns = await DnsPlacementReader.ReadAsync(_bench.Cluster.Spec, client, Token);

        Assert.Equal((2, isCrowded, isSlow), (dns!.Pods.Count, dns.IsCrowded, dns.IsSlowToMove));
        static string Pod(string node) => $"{{'spec':{{'nodeName':'{node}'}},'status':{{'podIP':'10.0.0.1',{Ready} }} }}";
    }

    [Theory]
    [InlineData(Crashed + "'Error'}}", "bad flag", true)]
    [InlineData(Crashed + "'OOMKilled'}}", "OOMKilled", true)]
    [InlineData("'state':{'running':{}}", "bad flag", false)]
    [InlineData("'state':{'waiting':{'reason':'ErrImagePull','message':'no such image'}}", "no such image", false)]
    [InlineData("'ready':true", null, null)]
    public async Task Workloads_PodIsNotReady_QuotesWhy(string container, string? words, bool? hasExited)
    {
        using var client = Client(
            ("/deployments?", "{'spec':{'replicas':2,'selector':{'matchLabels':{'a':'b'}}}}"),
            ("/pods?", $"{{'status':{{'containerStatuses':[{{ {container} }}]}} }}"),
            ("/log?", "\nF0102 10:00:00.1 1 main.go:7] bad flag\ngoroutine 1")
        );

        var failure = (await SystemWorkloads.ReadAsync(_bench.Cluster.Spec, client, Token))![0].Failure;

        Assert.Equal((words, hasExited), (failure?.Words, failure?.HasExited));
    }

    [Theory]
    [InlineData("Succeeded", "m2")]
    [InlineData("Failed", "m2")]
    [InlineData("Pending", "m1 m2")]
    public async Task Workloads_PodHasEndedWithAShutdown_DoesNotAccuseItsNode(string phase, string nodes)
    {
        using var client = Client(
            ("/deployments?", "{'spec':{'replicas':2,'selector':{'matchLabels':{'a':'b'}}}}"),
            ("/pods?", $"{{'spec':{{'nodeName':'m1'}},'status':{{'phase':'{phase}'}} }},{{'spec':{{'nodeName':'m2'}} }}")
        );

        var dns = (await SystemWorkloads.ReadAsync(_bench.Cluster.Spec, client, Token))![0];

        Assert.Equal(nodes, string.Join(' ', dns.FailingNodes));
    }

    private static ApiClient Client(params (string Path, string Items)[] lists) => new("localhost", 1, new Lists(lists));

    private sealed class Lists((string Path, string Items)[] lists) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var items = Array.Find(lists, l => request.RequestUri!.PathAndQuery.Contains(l.Path, StringComparison.Ordinal)).Items;
            return Task.FromResult(
                new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent($"{{'items':[{items}]}}".Replace('\'', '"')) }
            );
        }
    }
}
