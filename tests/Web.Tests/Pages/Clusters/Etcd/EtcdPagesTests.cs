using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class EtcdPagesTests : WebTestContext
{
    [Fact]
    public async Task FreeSpace_Confirmed_StartsThePlanShown()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<FreeEtcdSpacePage>(p => p.Add(c => c.Id, cluster.Id));
        await UntilAsync(() => Assert.Contains("Defragment etcd", page.Find(".plan").TextContent, StringComparison.Ordinal));

        await page.InvokeAsync(() => Button(page, "Free space").Click());

        await IsStartedAsync(DeploymentKind.FreeEtcdSpace);
    }

    [Fact]
    public async Task Quota_AnotherOneSelected_StartsThePlanShown()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<EtcdQuotaPage>(p => p.Add(c => c.Id, cluster.Id));
        Assert.Contains("This is the current quota.", page.Markup, StringComparison.Ordinal);

        Field(page, "Quota").Change("4");
        await UntilAsync(() => Assert.Contains("to 4 GiB", page.Find(".plan").TextContent, StringComparison.Ordinal));
        await page.InvokeAsync(() => Button(page, "Change quota").Click());

        await IsStartedAsync(DeploymentKind.ChangeEtcdQuota);
    }

    private async Task IsStartedAsync(DeploymentKind kind)
    {
        await UntilAsync(() =>
            Assert.Contains("/deployments/", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal)
        );
        Assert.Equal("maria", Assert.Single(await Deployments.ListAsync(null, 10, Token), d => d.Kind == kind).CreatedBy);
    }
}
