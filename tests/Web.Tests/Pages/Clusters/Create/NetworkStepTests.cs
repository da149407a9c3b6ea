using Bunit;
using ClusterPanel.Web.Components.Pages.Clusters.Create;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class NetworkStepTests : CreateClusterPageContext
{
    private const string Years = "Certificate validity (years)";
    private const string Quota = "etcd database quota (GiB)";

    [Theory]
    [InlineData(Years, "", "100")]
    [InlineData(Years, "ten", "100")]
    [InlineData(Quota, "2.5", "8")]
    [InlineData(Quota, "99999999999", "8")]
    public async Task NumberField_NoWholeNumber_ShowsItsLimit(string label, string text, string limit)
    {
        var page = await OpenAsync();
        ToNetwork(page);

        Field(page, label).Change(text);
        Button(page, "Run preflight").Click();

        Assert.Contains(limit, page.Find($"#{Field(page, label).Id}-error").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Hardening_AsProposedOrWithoutEncryption_IsInThePlan(bool encrypts)
    {
        var page = await OpenAsync();
        ToNetwork(page);
        page.Find("[aria-label^=Encryption] .disclosure").Click();
        page.Find("[aria-label^=Encryption] input").Change(encrypts);

        await ClickAsync(page, "Run preflight");
        await UntilAsync(() => Assert.False(Button(page, "Review plan").HasAttribute("disabled")));
        await ClickAsync(page, "Review plan");

        var facts = page.FindAll(".summary div").ToDictionary(f => f.Children[0].TextContent, f => f.Children[1].TextContent);
        Assert.Equal("Standard", facts["Hardening"]);
        Assert.Equal(encrypts ? "On" : "Off", facts["Encryption of Secrets"]);
        Assert.Empty(page.FindAll("[aria-label='Additional settings']"));
    }

    [Fact]
    public void NumberField_Corrected_SetsTheNumberAndLosesItsError()
    {
        var model = new CreateClusterModel();
        model.Errors.Set([new("etcdQuotaGiB", "Too large.")]);
        var step = Render<NetworkStep>(p => p.Add(c => c.Model, model));
        Assert.Single(step.FindAll(".field-error"));

        model.Errors.Clear();
        Field(step, Quota).Change(" 4 ");

        Assert.Equal(4, model.Request.Settings.EtcdQuotaGiB);
        Assert.Empty(step.FindAll(".field-error"));
    }
}
