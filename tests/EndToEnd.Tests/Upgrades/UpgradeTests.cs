using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A cluster gets the next version of Kubernetes, while it is used.</summary>
[Slow]
public sealed class UpgradeTests
{
    [Fact]
    public Task Upgrade_PanelKilledInTheSecondMaster_ClientsAndPodsNoticeNothing()
    {
        return UpgradeWithClients.RunAsync(real: false);
    }
}
