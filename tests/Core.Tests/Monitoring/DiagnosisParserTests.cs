using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class DiagnosisParserTests
{
    private const string Good = " side|true|0||||||";

    private readonly DiagnosisParser _parser = new(new Redactor(["top secret"]), Samples.Now);

    [Theory]
    [InlineData("Running||True|" + Good, "Running", false, "side", false)]
    [InlineData("Running||False|" + Good, "NotReady", true, "side", false)]
    [InlineData("Running|Terminating|False|" + Good, "Terminating", true, "side", false)]
    [InlineData("Running||False|" + Good + " main|false|3|CrashLoopBackOff||1|Error||", "CrashLoopBackOff", true, "main", false)]
    [InlineData("Running||True|" + Good + " main|true|3|||137|OOMKilled|2026-01-02T03:00:00Z|", "Running", true, "main", true)]
    [InlineData("Running||True| main|true|3|||137|OOMKilled|2026-01-02T02:00:00Z|", "Running", false, "main", false)]
    [InlineData("Running||True| cni|true|0|Completed||0|Completed||Init:" + Good, "Running", false, "side", false)]
    [InlineData("Pending||False| cni|false|2|Error||1|Error||Init: main|false|0|PodInitializing|||||", "Init:Error", true, "cni", false)]
    [InlineData("Succeeded||False| job|false|0|Completed||0|Completed||", "Completed", false, "job", false)]
    public void Pods_StatesOfContainers_GiveTheStatusAndTheLog(string row, string status, bool failing, string container, bool previous)
    {
        var pod = Assert.Single(_parser.Pods($"kube-system|dns|h1||{row}\n"));

        Assert.Equal((status, failing, container), (pod.Status, pod.Failing, pod.Container!.Name));
        Assert.Equal(previous, DiagnosisScripts.PodLog("a", "b", pod.Container).Contains("--previous=true", StringComparison.Ordinal));
    }

    [Fact]
    public void Pods_NotScheduled_SaysWhy() =>
        Assert.Equal(
            new PodState("kube-system", "dns", "", null, "Pending", "0/2 nodes", 0, true, null),
            Assert.Single(_parser.Pods("kube-system|dns|||Pending|||0%2F2+nodes\n"))
        );

    [Fact]
    public void Log_LongWithSecretsAndControls_IsLimitedAndClean()
    {
        var start = new string('x', 1995);

        var lines = _parser.Log(string.Concat(Enumerable.Repeat("old\n", 500)) + $"\e[31mtop \e[0msecret\u202E\r\n{start}top secret\n");

        Assert.Equal((200, "[redacted]", start + "[reda…"), (lines.Count, lines[^2], lines[^1]));
    }

    [Fact]
    public void Usage_FileSystemWithoutInodes_HasNoPercentage()
    {
        const string Disks = "df-k / 3 1\ndf-k /var 2 2\ndf-i / 1 3\ndf-i /var - -\n";

        var usage = _parser.Usage("busy 7\ncpus 2\nload 150\nuptime 9\nMemTotal: 4\nMemAvailable: 1\n" + Disks);

        Assert.Equal([new("/", 3072, 1024, 25), new DiskUsage("/var", 2048, 2048, null)], usage.Disks);
        Assert.Equal((7, 1.5, 4096), (usage.CpuPercent, usage.Load, usage.MemoryBytes));
    }
}
