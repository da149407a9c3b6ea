using System.Text.Json;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Tests.Api;

public sealed class ClustersApiTests
{
    // No value is a default. A new setting fails the test until the API has it, too.
    private const string EverySetting = """
        {
          "podSubnet": "10.1.0.0/16", "serviceSubnet": "10.2.0.0/16", "dnsDomain": "blue.test", "apiServerName": "api.blue.test",
          "virtualIp": "10.3.0.1", "extraSans": ["k8s.blue.test"], "podInterface": "bond0", "podMtu": 1400, "loadBalancer": "Ipvs",
          "kubeProxyMode": "Nftables", "certificateYears": 7, "etcdQuotaGiB": 4, "allowCgroupV1": true, "kubeadmConfiguration": "a: b",
          "encryptsSecrets": true, "withoutKubeProxy": true, "withoutCoreDns": true, "workloadsOnMasters": true,
          "loadBalancerIps": ["10.0.0.200-10.0.0.220"], "metrics": true,
          "auditLog": {"policy": "c: d", "maxAgeDays": 1, "maxBackups": 2, "maxSizeMiB": 3}, "hardening": "Strict",
          "patches": [{"target": "etcd", "text": "e: f", "type": "Merge", "nodes": ["m1"]}],
          "dataDirectory": "/data", "imageProxy": {"url": "http://proxy.test", "user": "ci", "password": "secret", "noProxy": [".test"]},
          "floatingIp": "10.0.0.100", "gatewayIp": "10.0.0.101", "files": [{"path": "/etc/g/h", "content": "secret"}],
          "registries": [{"host": "one.test", "mirrors": ["https://two.test"], "ca": "pem", "user": "ci", "password": "secret"}]
        }
        """;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { Converters = { new EnumNames() } };

    [Fact]
    public void Body_WithEverySetting_SetsEach()
    {
        var settings = JsonSerializer.SerializeToNode(Body(EverySetting).ApplyTo(new ClusterSettings()), Json)!;

        var expected = JsonNode.Parse(
            EverySetting
                .Replace("allowCgroupV1", "allowsCgroupV1", StringComparison.Ordinal)
                .Replace("\"Strict\"", """{"level": "Strict", "number": 1, "kubernetesMinor": 0}""", StringComparison.Ordinal)
                .Replace("\"secret\"", """{"id": ""}""", StringComparison.Ordinal)
        );
        Assert.Equal(typeof(ClusterSettings).GetProperties().Length, settings.AsObject().Count);
        Assert.True(JsonNode.DeepEquals(expected, settings), settings.ToJsonString());
    }

    [Fact]
    public void Body_WithoutSettings_ChangesNone()
    {
        var settings = Body(EverySetting).ApplyTo(new ClusterSettings());

        Assert.Equal(settings, Body("{}").ApplyTo(settings));
    }

    private static ClustersApi.CreateCluster Body(string json) => JsonSerializer.Deserialize<ClustersApi.CreateCluster>(json, Json)!;
}
