using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Changes;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class VolumeTests
{
    [Fact]
    public async Task Usage_FoldersWithOddNames_AreMeasuredIfTheyExist()
    {
        using var box = new Sandbox();
        var folder = Path.GetDirectoryName(box.Folder.Write("data/it's $(full)/rows", new string('x', 300_000)))!;
        NodeVolume[] volumes = [new("a", null, "h4", box.Folder["gone"]), new("b", null, "h4", folder), new("c", null, "h4", "--help")];

        var measured = VolumeUsage.Parse(volumes, (await box.RunAsync(VolumeUsage.Script(volumes))).Output);

        Assert.Equal([false, true, false], measured.Select(v => v.UsedBytes is not null));
        Assert.InRange(measured[1].UsedBytes!.Value, 300_000, 400_000);
    }

    [Fact]
    public void Findings_ClaimsWithoutTheirNode_NameTheFilesUnlessItIsAMember()
    {
        var view = ClusterView.Nothing with
        {
            StrandedVolumes = [new("pv1", "shop/db", "h9", "/opt/pv1"), new("pv2", "shop/rebuilt", "h4", "/opt/pv2")],
        };

        var finding = Assert.Single(VolumeFindings.Of(Samples.Spec(), view));

        Assert.Equal(HealthLevel.Degraded, finding.Level);
        Assert.Matches("h9 has left.*shop/db in /opt/pv1. Add the host again", finding.Text.English);
    }

    [Fact]
    public async Task Maintenance_PodsAreTiedToNodes_NamesThoseOfTheDrainedOne()
    {
        var bench = new ClusterChangeBench();
        bench.Api.Placement = bench.Api.Placement! with { TiedPods = [("shop/db-0", "h4"), ("shop/db-1", "h5")] };

        var preview = await bench.PreviewAsync(new MaintainNodes(Samples.ClusterId, [Samples.HostId(4)], new(new(), null, new(false))));

        Assert.Contains(preview.Warnings, w => w.English.EndsWith("until it is back: shop/db-0 (h4).", StringComparison.Ordinal));
    }
}
