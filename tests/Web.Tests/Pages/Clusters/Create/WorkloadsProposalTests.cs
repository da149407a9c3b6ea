using Bunit;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class WorkloadsProposalTests : CreateClusterPageContext
{
    private const string Option = "[aria-describedby=workloads-hint]";

    [Theory]
    [InlineData(1, "1+0", true)]
    [InlineData(2, "1+1", false)]
    [InlineData(3, "3+0", true)]
    [InlineData(4, "3+1", false)]
    public async Task Proposal_ByNumberOfHosts_HasWorkloadsOnMastersWithoutWorkers(int hosts, string roles, bool isOn)
    {
        var page = await OpenWithAsync(hosts);

        Assert.Equal((roles, isOn), (Roles(page), page.Find(Option).HasAttribute("checked")));
    }

    [Fact]
    public async Task Proposal_RolesAreCleared_IsWithdrawn()
    {
        await OpenWithAsync(3);
        var page = await ReloadAsync();

        await ClickAsync(page, "Clear");

        Assert.False(page.Find(Option).HasAttribute("checked"));
    }

    [Fact]
    public async Task Choice_OfTheUser_OutlastsAReloadAndNewRoles()
    {
        (await OpenWithAsync(3)).Find(Option).Change(false);
        var page = await ReloadAsync();

        await ClickAsync(page, "Suggest: 3 masters");

        Assert.Equal(("3+0", false), (Roles(page), page.Find(Option).HasAttribute("checked")));
    }

    [Fact]
    public void Choice_OfAFile_Stays()
    {
        var model = new CreateClusterModel();
        model.BeginWith(new(), null);

        model.Choose(Guid.NewGuid(), NodeRole.ControlPlane);

        Assert.False(model.Request.Settings.WorkloadsOnMasters);
    }

    private async Task<IRenderedComponent<CreateClusterPage>> OpenWithAsync(int count)
    {
        var credential = await AddCredentialAsync();
        var hosts = Enumerable.Range(1, count).Select(i => Samples.Usable($"h{i}", $"10.0.0.{10 + i}", credential.Id));
        await Hosts.AddAsync([.. hosts], Samples.Seeded, Token);
        await Packages.AddAsync(Samples.Package(), Samples.Seeded, Token);
        var page = Render<CreateClusterPage>();
        ToNodes(page);
        return page;
    }
}
