using Bunit;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Components.Pages.Clusters.Create;
using Microsoft.AspNetCore.Components.Forms;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class SettingsFieldsTests : WebTestContext
{
    private readonly CreateClusterModel _model = new();

    private ClusterSettings Settings => _model.Request.Settings;

    [Fact]
    public void Section_FoldedWithAnError_Opens()
    {
        var step = Render<NetworkStep>(p => p.Add(c => c.Model, _model));
        Assert.Empty(step.FindAll(".disclosure-body"));

        _model.Errors.Set([new("files", "Too many.")]);
        step.Render();

        Assert.Equal("Too many.", step.Find("[aria-label='Files on masters'] .field-error").TextContent);
    }

    [Fact]
    public void Registry_Renamed_HasItsStoredPasswordOnlyUnderItsOwnName()
    {
        var step = Open("Registries", new() { Registries = [new("one.test") { User = "ci", Password = new("01") }] });

        Field(step, "Registry").Change("two.test");
        Assert.Null(Settings.Registries![0].Password);

        Field(step, "Registry").Change("one.test");
        Assert.Equal("01", Settings.Registries[0].Password!.Id);
    }

    [Fact]
    public void Proxy_AnotherUrl_DoesNotGetTheStoredPassword()
    {
        var step = Open(
            "Proxy for image pulls",
            new()
            {
                ImageProxy = new("http://one.test") { User = "ci", Password = new("01") },
            }
        );

        Field(step, "Proxy URL").Change("http://two.test");
        Assert.Null(Settings.ImageProxy!.Password);

        Field(step, "Proxy password").Change("swordfish");
        Assert.Equal("swordfish"u8.ToArray(), Settings.ImageProxy.Password!.Content);
        Assert.DoesNotContain("swordfish", step.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void DataDirectory_TypedWithASlashAtItsEnd_IsStoredWithoutIt()
    {
        var step = Open("Disk", new());

        Field(step, "Data directory").Change(" /data/ ");

        Assert.Equal("/data", Settings.DataDirectory);
    }

    [Fact]
    public void Password_Typed_IsNotSentBack()
    {
        var step = Open("Registries", new() { Registries = [new("one.test")] });

        Field(step, "Password").Change("swordfish");
        Field(step, "User").Change("ci");

        Assert.Equal("swordfish"u8.ToArray(), Settings.Registries![0].Password!.Content);
        Assert.DoesNotContain("swordfish", step.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void File_TextClearedAfterAnotherWasRemoved_HasItsOwnStoredContent()
    {
        var step = Open("Files on masters", new() { Files = [new("/a", new("01")), new("/b", new("02"))] });
        step.Find("[aria-label='Remove File 1']").Click();

        Field(step, "Content").Change("swordfish");
        Assert.DoesNotContain("swordfish", step.Markup, StringComparison.Ordinal);
        Field(step, "Content").Change("");

        Assert.Equal([new MasterFile("/b", new("02"))], Settings.Files);
    }

    [Fact]
    public async Task File_UploadedThenOneTooLarge_KeepsTheFirstBytes()
    {
        var step = Open("Files on masters", new() { Files = [new("/a", new(""))] });

        step.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromBinary([0xff, 0]));
        step.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromBinary(new byte[FieldBase.MaxLength + 1]));

        await UntilAsync(() => Assert.Single(step.FindAll(".field-error")));
        Assert.Equal([0xff, 0], Settings.Files![0].Content.Content);
    }

    [Fact]
    public void Patch_TargetWithoutNodes_LosesThem()
    {
        var step = Open("kubelet on some nodes, and patches", new() { Patches = [new("etcd", "") { Nodes = ["m1"] }] });

        Field(step, "Target").Change("corednsdeployment");

        Assert.Equal([new KubeadmPatch("corednsdeployment", "")], Settings.Patches);
    }

    private IRenderedComponent<NetworkStep> Open(string section, ClusterSettings settings)
    {
        _model.Request.Settings = settings;
        var step = Render<NetworkStep>(p => p.Add(c => c.Model, _model));
        step.Find($"[aria-label='{section}'] .disclosure").Click();
        return step;
    }
}
