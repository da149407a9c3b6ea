using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class EtcdDiskTests
{
    [Theory]
    [InlineData(NodeRole.ControlPlane, 10.0, Verdict.Ok, "10.0 ms")]
    [InlineData(NodeRole.ControlPlane, 10.1, Verdict.Warning, "10.1 ms")]
    [InlineData(NodeRole.ControlPlane, null, Verdict.Ok, "not measured")]
    [InlineData(NodeRole.Worker, null, Verdict.Ok, "not needed")]
    public void Judge_DurationOfAWrite_IsCheckedOnMasters(NodeRole role, double? milliseconds, Verdict expected, string measured)
    {
        var result = new EtcdDiskCheck().Judge(
            new PreflightSubject(Samples.Host(1), Samples.Facts(1), role, Samples.Package(), new ClusterRequest(), [])
            {
                EtcdDiskSync = milliseconds is { } value ? TimeSpan.FromMilliseconds(value) : null,
            }
        );

        Assert.Equal((expected, measured, milliseconds is not null), (result.Verdict, result.Measured, result.IsChecked));
    }

    [Fact]
    public void Parse_OneOfAHundredWritesIsSlow_IgnoresIt()
    {
        var lines = Enumerable.Repeat("sync 0.001", 97).Append("sync 5e-05").Append("sync 0.9").Append("sync 0.004");

        Assert.Equal(TimeSpan.FromMilliseconds(4), EtcdDiskScript.Parse("h1", FakeSessions.Ok(string.Join('\n', lines))));
    }

    [Fact]
    public void Parse_NothingMeasured_IsUnknown() => Assert.Null(EtcdDiskScript.Parse("h1", FakeSessions.Ok("end ok\n")));

    [Fact]
    public async Task Measure_OnThisMachine_PrintsDurationsAndLeavesNoFile()
    {
        using var box = new Sandbox();
        Directory.CreateDirectory(box.Folder["var/lib/etcd"]);

        var result = await box.RunAsync(EtcdDiskScript.For(null).Script);

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.InRange(EtcdDiskScript.Parse("here", FakeSessions.Ok(result.Output))!.Value.TotalSeconds, 0.0000001, 30);
        Assert.Empty(Directory.GetFileSystemEntries(box.Folder["var/lib/etcd"]));
    }
}
