using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>Specs with all fields of earlier releases. No value is a default, which would hide a lost one.</summary>
public sealed class StoredSpecTests
{
    private const string First = """
        "Name":"blue","PackageId":"dddddddd-0000-4000-8000-000000000004","Version":"v1.20.2","StandIn":true,
        "Members":[{"HostId":"00000000-0000-4000-8000-000000000001","HostName":"h1","NodeName":"n1","Address":"10.0.0.11",
          "Role":"Worker","LoadBalancer":"Nftables","LoadBalancerReason":"its kernel has no IPVS"}],
        "NotCleaned":[{"HostId":"00000000-0000-4000-8000-000000000002","HostName":"h2","NodeName":"n2","Address":"10.0.0.12",
          "Role":"Worker","LoadBalancer":"Nftables","LoadBalancerReason":"its kernel has no IPVS"}],
        "ApiServerName":"api.blue.test","VirtualIp":"10.3.0.1","ApiServerPort":7443,"PodSubnet":"10.1.0.0/16",
        "ServiceSubnet":"10.2.0.0/16","DnsDomain":"blue.test","ExtraSans":["k8s.blue.test"],"CertificateYears":7,
        "CgroupDriver":"Cgroupfs","LoadBalancer":"Nftables","CniManifest":"conf/net/cni.yaml"
        """;

    private const string Second = $"""
        {First},"HasKeptMasters":true,"EtcdQuotaGiB":4,"Runtime":"Docker","AllowsCgroupV1":true,"KubeadmConfiguration":"a: b",
        "KubeProxyMode":"Ipvs","PodInterface":"bond0","PodMtu":1400
        """;

    private static readonly Dictionary<string, string> Specs = new()
    {
        ["8791b25"] = $$"""{ {{First}} }""",
        ["4534669"] = $$"""{ {{Second}} }""",
        ["c233df5"] = $$"""{ {{Second}},"AddOns":[{"Name":"metrics","Images":["example.org/metrics:1"]}] }""",
    };

    public static TheoryData<string> Releases => [.. Specs.Keys];

    [Theory]
    [MemberData(nameof(Releases))]
    public void Column_OfARelease_KeepsEveryField(string release) => IsWhole(release, JsonColumn<ClusterSpec>.Read(Specs[release]));

    [Theory]
    [MemberData(nameof(Releases))]
    public void Plan_OfARelease_KeepsEveryFieldOfItsSpec(string release)
    {
        // The names in a plan begin in lowercase.
        var spec = Regex.Replace(Specs[release], @"\w+"":", name => JsonNamingPolicy.CamelCase.ConvertName(name.Value));
        var stored = $$"""{ "title":"Create","stages":[],"spec":{{spec}} }""";

        IsWhole(release, EarlierPlans.Read(stored).Spec);
    }

    private static void IsWhole(string release, ClusterSpec read)
    {
        var written = JsonNode.Parse(JsonColumn<ClusterSpec>.Write(read))!;

        Assert.All(JsonNode.Parse(Specs[release])!.AsObject(), field =>
            Assert.Equal(field.Value!.ToJsonString(), written[field.Key]?.ToJsonString())
        );
    }
}
