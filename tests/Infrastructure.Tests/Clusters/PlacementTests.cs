using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Infrastructure.Clusters;
using Microsoft.AspNetCore.Http;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

/// <summary>The nodes m1 and m2 are ready, and m3 is not.</summary>
public sealed class PlacementTests : IDisposable
{
    private const string Ready = "conditions:[{type:'Ready',status:'True'}]";
    private const string Main = "containers:[{name:'a',resources:{requests:{cpu:'100m'}}},{name:'b',resources:{requests:{cpu:'0.2'}}}]";
    private const string Init = "{name:'i',resources:{requests:{cpu:'1'}}}";
    private const string Sidecar = "{name:'s',restartPolicy:'Always',resources:{requests:{cpu:'50m'}}}";
    private const string Resized =
        "containerStatuses:[{name:'a',resources:{requests:{cpu:'10m'}}},{name:'b',resources:{requests:{cpu:'1'}}}]";

    private readonly ClusterApiBench _bench = new();

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(Main, "", 300)]
    [InlineData($"{Main},initContainers:[{Init},{Init}]", "", 1000)]
    [InlineData($"{Main},initContainers:[{Sidecar}]", "", 350)]
    [InlineData($"{Main},initContainers:[{Sidecar},{Init}]", "", 1050)]
    [InlineData($"{Main},initContainers:[{Init},{Sidecar}]", "", 1000)]
    [InlineData(Main + ",overhead:{cpu:'5m'},resources:{requests:{cpu:'2'}}", "", 2005)]
    [InlineData(Main + ",resources:{requests:{memory:'1Gi'}}", "", 300)]
    [InlineData(Main, Resized, 1100)]
    [InlineData(Main, Resized + ",conditions:[{type:'PodResizePending',reason:'Infeasible'}]", 1010)]
    [InlineData(Main, "phase:'Succeeded'", 0)]
    [InlineData(Main, "phase:'Failed'", 0)]
    public void Requests_OfAPod_AreWhatItsNodeReserves(string spec, string status, long milliCpu) =>
        Assert.Equal(milliCpu, Tally([], Pod("m1", spec: spec, status: status)).Requests[0].RequestedMilliCpu);

    [Theory]
    [InlineData("1.5Gi", 1_610_612_736)]
    [InlineData("1Pi", 1L << 50)]
    [InlineData("129e6", 129_000_000)]
    [InlineData("2k", 2000)]
    [InlineData("107374182400m", 107_374_183)]
    [InlineData("1e100", 1_000_000_000_000_000_000)]
    public void Quantity_InEachFormat_IsRoundedUp(string text, long bytes) => Assert.Equal(bytes, Quantities.Whole(Quantities.Parse(text)));

    [Fact]
    public void Quantity_RandomText_IsInRangeOrMalformed()
    {
        var random = new Random(1);
        for (var i = 0; i < 2000; i++)
        {
            var text = random.GetString("00119999.-+eEinmK", random.Next(8));

            var error = Record.Exception(() => Assert.InRange(Quantities.Parse(text), 0, 1e18m));

            Assert.True(error is null or FormatException, $"{text}: {error}");
        }
    }

    [Fact]
    public void Workloads_OfAllKinds_HaveTheNodesOfTheirServingPods()
    {
        const string Dns = "labels:{'k8s-app':'kube-dns'},";

        var found = Tally(
            [],
            Pod("m1", "labels:{'pod-template-hash':'old'}," + Owner("ReplicaSet", "web-old")),
            Pod("m2", "labels:{'pod-template-hash':'new'}," + Owner("ReplicaSet", "web-new")),
            Pod("m1", Dns + Owner("ReplicaSet", "dns")),
            Pod("m2", Dns + Owner("ReplicaSet", "dns"), status: ""),
            Pod("m2", Dns + Owner("ReplicaSet", "dns") + ",deletionTimestamp:'2026'"),
            Pod("m3", Dns + Owner("ReplicaSet", "dns")),
            Pod("m1", Owner("DaemonSet", "proxy")),
            Pod("m1", "annotations:{'kubernetes.io/config.mirror':'1'}"),
            Pod("m3")
        );

        Assert.Equal(["Deployment web m1,m2", "ReplicaSet dns m1", "Pod p m3"], found.Workloads.Select(Line));
        Assert.Equal(["m1"], found.DnsNodes);
    }

    [Fact]
    public void WithEmptyDir_PodsOfAllKinds_HasThoseWhoseDataADrainWouldDelete()
    {
        const string Scratch = "volumes:[{name:'a',emptyDir:{}}]";
        const string Annotation = "annotations:{'cluster-autoscaler.kubernetes.io/safe-to-evict'";

        var found = Tally(
            [],
            Pod("m1", Owner("StatefulSet", "db"), Scratch),
            Pod("m2", Owner("StatefulSet", "db"), Scratch),
            Pod("m1", $"name:'unsafe',{Annotation}:'false'}}", Scratch),
            Pod("m1", $"name:'safe',{Annotation}:'true'}}", Scratch),
            Pod("m1", "name:'metrics',labels:{'k8s-app':'metrics-server'}", Scratch),
            Pod("m1", "name:'ending',deletionTimestamp:'2026'", Scratch),
            Pod("m1", "name:'done'", Scratch, "phase:'Succeeded'"),
            Pod("m1", Owner("DaemonSet", "agent"), Scratch),
            Pod("m1")
        );

        Assert.Equal(["StatefulSet db m1,m2", "Pod unsafe m1"], found.WithEmptyDir.Select(Line));
    }

    [Fact]
    public void NodeVolumes_OfAllKinds_HaveTheirNodeAlsoIfItHasLeft()
    {
        var found = Tally(
            [
                Bound("lvm", "csi:{}", "disk", "m1"),
                Bound("lost", "local:{path:'/opt/lost'}", "kubernetes.io/hostname", "m9"),
                Bound("driver", "csi:{}", "topology.topolvm.io/node", "m9"),
                Bound("zonal", "csi:{}", "topology.kubernetes.io/zone", "b"),
                Bound("released", "local:{path:'/opt/old'}", "disk", "m2").Replace("Bound", "Released", StringComparison.Ordinal),
            ],
            Pod("m1", "name:'db-0'," + Owner("StatefulSet", "db"), "volumes:[{persistentVolumeClaim:{claimName:'lvm'}}]")
        );

        Assert.Equal(
            [
                new("lvm", "kube-system/lvm", "m1", null),
                new("released", null, "m2", "/opt/old"),
                new("driver", "kube-system/driver", "m9", null) { LacksNode = true },
                new NodeVolume("lost", "kube-system/lost", "m9", "/opt/lost") { LacksNode = true },
            ],
            found.NodeVolumes
        );
        Assert.Equal(("kube-system/db-0", "m1"), Assert.Single(found.TiedPods));

        static string Bound(string name, string source, string key, string value) =>
            Json(
                $$"""
                {metadata:{name:'{{name}}'},status:{phase:'Bound'},spec:{claimRef:{namespace:'kube-system',name:'{{name}}'},{{source}},
                nodeAffinity:{required:{nodeSelectorTerms:[{matchExpressions:[{key:'{{key}}',operator:'In',values:['{{value}}']}]}]} } } }
                """
            );
    }

    [Fact]
    public void Volumes_OfAllKinds_AreLocalIfOneNodeHasTheirData()
    {
        var found = Tally(
            [
                Volume("lvm", Affinity("disk", "m1")),
                Volume("idle", Affinity("disk", "m2")),
                Volume("zonal", Affinity("zone", "a")),
                Volume("nfs", "nfs:{}"),
                Volume("p-scratch", "hostPath:{path:'/a'}"),
            ],
            Pod("m1", Owner("StatefulSet", "db"), $"volumes:[{Claim("lvm")},{Claim("zonal")},{Claim("nfs")}]"),
            Pod("m2", spec: "volumes:[{name:'scratch',ephemeral:{}}]"),
            Pod(
                "m3",
                spec: "volumes:[{name:'a',hostPath:{path:'/data'}},{name:'b',hostPath:{path:'/etc'}}],"
                    + "containers:[{volumeMounts:[{name:'a'},{name:'b',readOnly:true}]}]"
            )
        );

        Assert.Equal(
            ["StatefulSet db m1 lvm", "Pod p m2 p-scratch", "Pod p m3 /data", "PersistentVolumeClaim idle m2 idle"],
            found.Volumes.Select(Line)
        );
        Assert.Equal(["lvm m1", "idle m2", "p-scratch m2"], found.LocalClaims.Select(c => $"{c.Name} {Assert.Single(c.Nodes)}"));

        static string Claim(string name) => "{persistentVolumeClaim:{claimName:'" + name + "'}}";

        static string Affinity(string key, string value) =>
            $$"""nodeAffinity:{required:{nodeSelectorTerms:[{matchExpressions:[{key:'{{key}}',operator:'In',values:['{{value}}']}]}]} }""";

        static string Volume(string id, string spec) =>
            Json(
                $$"""{metadata:{name:'{{id}}'},status:{phase:'Bound'},spec:{claimRef:{namespace:'kube-system',name:'{{id}}'},{{spec}} } }"""
            );
    }

    [Fact]
    public async Task Read_SeveralPages_AddsUpAllAndShowsNoSecret()
    {
        List<string> asked = [];
        var pod = Pod("m1", $"name:'{FakeCredentialStore.Password}'", Main + ",initContainers:[{env:[{name:'KEY',value:'hunter2'}]}]");

        var found = await ReadAsync(query =>
        {
            asked.Add($"{query["limit"]} {query["continue"]}");
            return Page(pod, asked.Count < 2 ? "a+b&c" : "");
        });

        Assert.Equal(["250 ", "250 a+b&c"], asked);
        Assert.Equal(new NodeRequests("m1", 600, 4000, 0, 1024), Assert.Single(found.Requests));
        Assert.DoesNotMatch($"hunter2|{FakeCredentialStore.Password}", JsonSerializer.Serialize(found));
    }

    [Fact]
    public async Task Read_SecondPageHasExpired_GivesNoPartialSums()
    {
        var e = await Assert.ThrowsAsync<HostUnreachableException>(() =>
            ReadAsync(query => $"{query["continue"]}" == "next" ? Results.StatusCode(410) : Page(Pod("m1"), "next"))
        );

        Assert.Equal("m1 does not list the pods: its API server responded with 410 Gone.", e.Message);
    }

    [Theory]
    [InlineData("", "endless")]
    [InlineData("{metadata:{},spec:{nodeName:'m1',containers:[null]}}", "")]
    [InlineData("{metadata:{},spec:{nodeName:'m1',overhead:{cpu:'much'}}}", "")]
    public Task Read_ImpossibleList_IsRefused(string pod, string next) =>
        Assert.ThrowsAsync<HostAnswerException>(() => ReadAsync(_ => Page(Json(pod), next)));

    private static string Json(string text) => Regex.Replace(text, @"(\w+):", "'$1':").Replace('\'', '"');

    private static string Line(PlacedWorkload w) => $"{w.Kind} {w.Name} {string.Join(',', w.Nodes)} {w.Volume}".Trim();

    private static string Owner(string kind, string name) => $$"""ownerReferences:[{kind:'{{kind}}',name:'{{name}}',controller:true}]""";

    private static string Pod(string node, string metadata = "name:'p'", string spec = Main, string status = Ready) =>
        Json($$"""{metadata:{namespace:'kube-system',{{metadata}} },spec:{nodeName:'{{node}}',{{spec}} },status:{ {{status}} } }""");

    private static string Node(string name, string status = Ready) =>
        Json(
            $$"""{metadata:{name:'{{name}}',labels:{disk:'{{name}}',zone:'a'} },status:{allocatable:{cpu:'4',memory:'1Ki'},{{status}} } }"""
        );

    private static IResult Page(string items, string next) =>
        Results.Text($$"""{"metadata":{"continue":"{{next}}"},"items":[{{items}}]}""");

    private static List<T> Parse<T>(params string[] items) =>
        [.. items.Select(i => JsonSerializer.Deserialize<T>(i, JsonSerializerOptions.Web)!)];

    private PodPlacement Tally(string[] volumes, params string[] pods)
    {
        var tally = new PlacementTally(new(_bench.Cluster.Spec, Redactor.OfShapes));
        Parse<PlacementNode>(Node("m1"), Node("m2"), Node("m3", "conditions:[]")).ForEach(tally.Add);
        Parse<PlacementVolume>(volumes).ForEach(tally.Add);
        Parse<PlacementPod>(pods).ForEach(tally.Add);
        return tally.Result();
    }

    private async Task<PodPlacement> ReadAsync(Func<IQueryCollection, IResult> pods)
    {
        await using var server = await _bench.StartAsync("m1");
        (server.Nodes, server.Lists["persistentvolumes"], server.Pods) = ($$"""{"items":[{{Node("m1")}}]}""", "", pods);
        await using var api = _bench.Reader();
        return await api.ReadPlacementAsync(_bench.Cluster, TestContext.Current.CancellationToken);
    }
}
