using Bunit;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Components.Pages.Clusters;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class AddOnsPageTests : CreateClusterPageContext
{
    private const string Box = "[aria-label='Add-ons'] input";

    [Fact]
    public async Task Open_NoPackageHasAddOns_SaysWhichToBuild()
    {
        var cluster = await AddReadyClusterAsync();

        var page = Render<AddOnsPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() => Assert.Matches($"Build one of Kubernetes {cluster.Spec.Version}", page.Markup));
    }

    [Fact]
    public async Task Open_AnotherPackageHasOneAddOn_ShowsItsPlan()
    {
        var cluster = await AddReadyClusterAsync();
        AddPackage();
        var page = Render<AddOnsPage>(p => p.Add(c => c.Id, cluster.Id));

        await UntilAsync(() => Assert.Matches("Apply add-on shop", page.Find(".plan").TextContent));
    }

    [Fact]
    public async Task Wizard_PackageWithoutTheChosenAddOn_DropsIt()
    {
        var package = AddPackage();
        var page = await OpenAsync();
        var request = page.FindComponent<BasicsStep>().Instance.Model.Request;
        Field(page, "Package").Change($"{package.Id}");
        page.Find(Box).Change(true);
        Assert.Equal(["shop"], request.AddOns);

        Field(page, "Package").Change($"{Packages.Packages[1].Id}");

        Assert.Empty(request.AddOns);
    }

    private OfflinePackage AddPackage()
    {
        Packages.Packages.Add(
            new()
            {
                FileName = "shop.tar.gz",
                Path = "/shop.tar.gz",
                Size = 1,
                Sha256 = new('b', 64),
                Manifest = Samples.Package().Manifest with { AddOns = [new("shop", [])] },
            }
        );
        return Packages.Packages[^1];
    }
}
