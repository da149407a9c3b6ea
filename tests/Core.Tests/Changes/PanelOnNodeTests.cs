using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Tests.Monitoring;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>A panel that runs on a node of its own cluster.</summary>
public sealed class PanelOnNodeTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("H1", "10.0.0.11", "The panel runs on h1. If that host is lost")]
    [InlineData("h4", "10.0.0.14", "The panel runs on h4. If that host is lost")]
    [InlineData("bastion", "10.0.0.11", "^$")]
    [InlineData("h1", "192.0.2.1", "^$")]
    public void Warnings_Creation_NameOnlyTheHostWithThisNameAndAddress(string name, string address, string warning) =>
        Assert.Matches(
            warning,
            string.Concat(PanelOnNode.Warnings(CreateClusterPlan.Build(Samples.Input()), new(name, [address])).Select(w => w.English))
        );

    [Fact]
    public void Warnings_Restart_SayThatThePanelIsAwayOnlyIfItsHostIsAmongThem()
    {
        var input = Samples.Input();
        var plan = MaintainNodesPlan.Build(input, [input.Spec.Members[3]], new(null, null, new(OnlyIfNeeded: false)), new(1, 1));

        Assert.Contains("while h4 restarts", PanelOnNode.Warnings(plan, new("h4", ["10.0.0.14"])).Last().English, StringComparison.Ordinal);
        Assert.Empty(PanelOnNode.Warnings(plan, new("h5", ["10.0.0.15"])));
    }

    [Fact]
    public void Health_BackupsGoToThePanelsDisk_HasANoteUntilTheyGoElsewhere()
    {
        var cluster = new JudgedCluster();
        cluster.View = cluster.View with { PanelNode = cluster[1] };
        cluster.Is(HealthLevel.Healthy, HealthMessages.BackupsOnPanelNode(cluster[1]).English);

        var elsewhere = new BackupSchedule(cluster.Cluster.Id) { TargetId = Guid.NewGuid() };
        cluster.View = cluster.View with { Backups = new(elsewhere, null, null) };

        cluster.Is(HealthLevel.Healthy);
    }

    [Theory]
    [InlineData("etc/clusterpanel/settings.json", "\"DataDirectory\": \"/var/lib/clusterpanel\"", true)]
    [InlineData("etc/clusterpanel/settings.json", "\"MasterKeyFile\": \"/var/lib/clusterpanel/master.key\"", true)]
    [InlineData("var/lib/clusterpanel/clusterpanel.db", "", true)]
    [InlineData("etc/clusterpanel/settings.json", "\"DataDirectory\": \"/var/lib/clusterpanel-data\"", false)]
    public async Task Claim_HostWithAPanel_IsRefusedOnlyForDataInTheFolderOfNodes(string file, string text, bool isRefused)
    {
        _box.Folder.Write(file, _box.Localize(text));

        var found = await _box.RunPlannedAsync("claim-host", "h1", "leftover");

        Assert.Equal(isRefused ? HostFactsScript.InstalledPanel : "", _box.Globalize(found.Output).Trim());
    }
}
