using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A cluster gets the next version of Kubernetes, while it is used.</summary>
[Trait(nameof(Load), Load.Heavy)]
public sealed class UpgradeTests
{
    [Fact]
    public Task Upgrade_PanelKilledInTheSecondMaster_ClientsAndPodsNoticeNothing()
    {
        Assert.SkipWhen(RealPackage.Covers is not null, RealPackage.Covers ?? "");
        return UpgradeWithClients.RunAsync(real: false);
    }
}
