using Bunit;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class NewHostsTests : CreateClusterPageContext
{
    [Theory]
    [InlineData("10.0.1.1", 1, "1+0")]
    [InlineData("10.0.1.1-3", 3, "3+0")]
    [InlineData("10.0.1.1-5", 5, "3+2")]
    [InlineData("cpu1 10.0.1.1-4\nk8s-master 10.0.1.9", 5, "1+4")]
    [InlineData("Masters:\n10.0.1.1-3\nWorkers:\n10.0.1.9", 4, "3+1")]
    public async Task PastedHosts_ApprovedAfterAReload_GetRolesInPlaceOfTheInventorys(string list, int hosts, string roles)
    {
        await PasteAsync(list);
        var page = await ReloadAsync();
        await UntilAsync(() => Button(page, $"Approve all {hosts}"));
        Assert.Contains(SampleSessions.KeyOf("10.0.1.1").Fingerprint, page.Find("table").TextContent, StringComparison.Ordinal);
        Assert.Empty(Sessions.Ran);

        await ClickAsync(page, $"Approve all {hosts}");

        await UntilAsync(() => Assert.Equal(roles, Roles(page)));
    }

    [Fact]
    public async Task PastedHosts_AllKnown_AreSelectedWithoutANewCredential()
    {
        var page = await PasteAsync("10.0.0.11\n10.0.0.21");

        Assert.Equal("1+1", Roles(page));
        Assert.Single(await Credentials.ListAsync(Token));
    }

    [Fact]
    public async Task PastedHosts_OneIsUnreachable_OthersCanContinue()
    {
        Sessions.Unreachable["10.0.1.3"] = true;
        var page = await PasteAsync("10.0.1.1-3");
        await UntilAsync(() => Button(page, "Approve all 2"));
        await ClickAsync(page, "Approve all 2");

        await ClickAsync(page, "Continue with the usable hosts");

        Assert.Equal("1+1", Roles(page));
    }

    [Fact]
    public async Task PastedHosts_TakenBack_LeaveOnlyWhatWasThereBefore()
    {
        var page = await PasteAsync("10.0.1.1\n10.0.0.21");
        await UntilAsync(() => Button(page, "Approve all 1"));

        await ClickAsync(page, "Change list or credential");

        Assert.Equal((5, 1), ((await Hosts.ListAsync(Token)).Count, (await Credentials.ListAsync(Token)).Count));
        Assert.Equal("10.0.1.1\n10.0.0.21", Field(page, "Host list").GetAttribute("value"));
    }

    [Theory]
    [InlineData("a 10.0.1.1\nb 10.0.1.2 root zq7x")]
    [InlineData("[kube_node]\nb ansible_host=10.0.1.2 ansible_password='zq7x")]
    public async Task PastedHosts_InvalidLineWithAPassword_IsNotInTheDraft(string list)
    {
        await PasteAsync(list);

        var notice = (await ReloadAsync()).Find(".notice.tone-warn").TextContent;

        Assert.DoesNotContain("zq7x", Tab.Text, StringComparison.Ordinal);
        Assert.Contains("password or private key", notice, StringComparison.Ordinal);
        Assert.Contains("lines of the host list", notice, StringComparison.Ordinal);
    }

    private async Task<IRenderedComponent<CreateClusterPage>> PasteAsync(string list)
    {
        var page = await OpenAsync();
        ToNodes(page);
        await ClickAsync(page, "Add new hosts");
        Field(page, "Host list").Change(list);
        Field(page, "Credential").Change("");
        Field(page, "Password").Change("zq7x");
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());
        return page;
    }
}
