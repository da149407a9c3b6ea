using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.LoadBalancing;

/// <summary>Workers keep the script that they got, and no released one may show as configuration drift.</summary>
public sealed class KnownScriptsTests
{
    private const string Current = "55da190f6fc9abdb7830035bf799616610468c5d1fdd4e8f24b98e3fb784427c";

    // If this fails, add the previous hash to EarlierBalancerScripts and to the rows below.
    [Fact]
    public void ScriptHash_OfThisVersion_HasNotChangedByAccident() => Assert.Equal(Current, ApiLoadBalancer.ScriptHash);

    [Theory]
    [InlineData(Current, "asked for status")]
    [InlineData("74814d21220ee51d6f4bf59e415f8185737a65c4328ac6dbbff4578ff7ecb40b", "asked for status")]
    [InlineData("899d84dade55585ec9f2c53a3baa3203c047bf02281a10821a71fb9eae65d7a9", "asked for status")]
    [InlineData("0000000000000000000000000000000000000000000000000000000000000000", "script other")]
    public async Task Health_WorkerWithAScript_RunsOnlyAKnownOne(string hash, string expected)
    {
        using var box = new Sandbox();
        box.Folder.Write("etc/kubernetes/kubelet.conf", "");
        box.Folder.Write("var/lib/kubelet/config.yaml", "");
        box.Folder.Program("systemctl", "echo active\n");
        box.Folder.Program("sha256sum", $"echo \"{hash}  $1\"\n");
        box.Folder.Program("apilb", "echo \"asked for $1\"\n");
        Directory.CreateDirectory(box.Folder["usr/local/lib/clusterpanel"]);
        File.Move(box.Folder["bin/apilb"], box.Folder["usr/local/lib/clusterpanel/apilb"]);

        var result = await box.RunAsync(HostsHealthScript.Node(Samples.Spec(), Samples.Member(4, NodeRole.Worker)));

        Assert.Contains(expected, result.Output.Split('\n'));
    }
}
