using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class StoreSettingsTests
{
    private const string Old = """{"metadata":{"resourceVersion":"7"},"data":{"kubelet":"kind: KubeletConfiguration\n"}}""";
    private const string New = """{"metadata":{"resourceVersion":"7"},"data":{"kubelet":"kind: KubeletConfiguration\nmaxPods: 9\n"}}""";

    private readonly StepBench _bench = new StepBench("store-settings", "h1", s =>
        s with
        {
            KubeadmConfiguration = "kind: KubeletConfiguration\nmaxPods: 9",
        }
    )
        .On("h2", "api-ready", "")
        .On("h2", "read-clusterconfiguration", """{"data":{"ClusterConfiguration":"kind: ClusterConfiguration"}}""")
        .On("h2", "read-kubeproxyconfiguration", "");

    [Fact]
    public void RunAsync_OneMapLacksASetting_ReplacesOnlyThatVersionOfIt()
    {
        _bench.On("h2", "read-kubeletconfiguration", Old, New).Run();

        Assert.Equal(["h2 replace"], _bench.Changes);
        Assert.Equal(New, _bench.Inputs["replace"]);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("null")]
    [InlineData("""{"data":{"kubelet":"a: ["}}""")]
    [InlineData("""{"data":{}}""")]
    public void RunAsync_AMapIsBroken_DoesNotReplaceIt(string json)
    {
        Assert.Throws<HostAnswerException>(_bench.On("h2", "read-kubeletconfiguration", json).Run);
        Assert.Empty(_bench.Changes);
    }
}
