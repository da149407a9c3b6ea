using Bunit;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ListedRolesTests : CreateClusterPageContext
{
    [Fact]
    public async Task Wizard_FileOfSealos_TakesRolesAndCidrButNotThePassword()
    {
        var page = await OpenAsync();
        ToNodes(page);

        Field(page, "Addresses, ranges or names")
            .Change("masters: [10.0.0.11]\nnodes: [10.0.0.21-10.0.0.23]\npasswd: zq7x\npodcidr: 10.8.0.0/16");
        Button(page, "Use listed roles").Click();

        Assert.Equal(["1", "2"], page.FindAll("dd.count").Select(c => c.TextContent));
        Assert.Contains("Not in the inventory: 10.0.0.23", page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain("zq7x", page.Markup, StringComparison.Ordinal);
        Button(page, "Next").Click();
        Button(page, "Change network and certificates").Click();
        Assert.Equal("10.8.0.0/16", Field(page, "Pod CIDR").GetAttribute("value"));
    }

    [Fact]
    public async Task Wizard_ListWithoutRoles_SaysSo()
    {
        var page = await OpenAsync();
        ToNodes(page);

        Field(page, "Addresses, ranges or names").Change("10.0.0.11");
        Button(page, "Use listed roles").Click();

        Assert.Contains("This list names no roles.", page.Markup, StringComparison.Ordinal);
    }
}
