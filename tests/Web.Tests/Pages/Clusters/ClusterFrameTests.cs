using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Components;
using ClusterPanel.Web.Components.Pages.Clusters;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ClusterFrameTests : WebTestContext
{
    // bUnit's own service refuses a page that asks for both a user and a role.
    public ClusterFrameTests() =>
        Services.AddAuthorizationCore().AddSingleton<IAuthorizationService, DefaultAuthorizationService>().AddScoped<PageConfirmation>();

    public static TheoryData<string> Templates =>
        [
            .. typeof(Routes)
                .Assembly.GetTypes()
                .SelectMany(t => t.GetCustomAttributes(false).OfType<RouteAttribute>())
                .Select(r => r.Template)
                .Where(t => t.StartsWith("/clusters/{Id:guid}", StringComparison.Ordinal)),
        ];

    private NavigationManager Navigation => Services.GetRequiredService<NavigationManager>();

    [Theory]
    [MemberData(nameof(Templates))]
    public void Page_UnknownCluster_SaysSo(string template)
    {
        var page = Open(string.Join('/', template.Split('/').Select(s => s.StartsWith('{') ? Guid.NewGuid().ToString() : s)));

        Assert.Equal("Cluster not found", page.Find("h1").TextContent);
    }

    [Fact]
    public async Task Header_PageBelowAnother_LinksToAllParents()
    {
        var cluster = await AddReadyClusterAsync();

        var page = Render<ApiServerNamesPage>(p => p.Add(c => c.Id, cluster.Id));

        Assert.Equal(
            ["/clusters", $"/clusters/{cluster.Id}", $"/clusters/{cluster.Id}/certificates"],
            page.FindAll(".crumbs a").Select(a => a.GetAttribute("href"))
        );
    }

    [Fact]
    public async Task Page_OnlyAnIdInThePathChanges_LoadsAgain()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Open($"/clusters/{cluster.Id}/nodes/{cluster.Spec.Members[0].HostId}/repair");
        await UntilAsync(() => Assert.Equal("Repair master1", page.Find("h1").TextContent));

        Navigation.NavigateTo($"/clusters/{cluster.Id}/nodes/{cluster.Spec.Members[1].HostId}/repair");

        await UntilAsync(() => Assert.Equal("Repair master2", page.Find("h1").TextContent));
    }

    [Fact]
    public async Task Page_LeftWhileItLoads_CancelsTheRead()
    {
        Access.Hold = new TaskCompletionSource().Task;
        Render<FreeEtcdSpacePage>(p => p.Add(c => c.Id, Guid.NewGuid()));
        Assert.False(Access.LastToken.IsCancellationRequested);

        await DisposeComponentsAsync();

        Assert.True(Access.LastToken.IsCancellationRequested);
    }

    [Fact]
    public async Task Page_LeftWhileItsChangeStarts_StillStartsIt()
    {
        var cluster = await AddReadyClusterAsync();
        var page = Render<FreeEtcdSpacePage>(p => p.Add(c => c.Id, cluster.Id));
        await UntilAsync(() => page.Find(".plan"));
        var release = new TaskCompletionSource();
        Access.Hold = release.Task;
        var click = Task.CompletedTask;
        await page.InvokeAsync(() =>
        {
            click = Button(page, "Free space").ClickAsync(new());
        });

        await DisposeComponentsAsync();
        release.SetResult();
        await click;

        Assert.Single(await Deployments.ListAsync(null, 10, Token), d => d.Kind == DeploymentKind.FreeEtcdSpace);
    }

    private IRenderedComponent<Routes> Open(string path)
    {
        Navigation.NavigateTo(path);
        return Render<Routes>();
    }
}
