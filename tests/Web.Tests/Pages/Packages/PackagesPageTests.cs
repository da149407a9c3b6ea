using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Components.Pages.Packages;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class PackagesPageTests : WebTestContext
{
    private const string Address = "https://files.example.org/kube1.20.2.tar.gz";

    public PackagesPageTests() => Services.AddScoped<AntiforgeryStateProvider, NoAntiforgery>();

    [Fact]
    public async Task Page_FileOfThePackageIsMissing_SaysSoAndWhatToDo()
    {
        var package = Samples.Package();
        package.FileState = PackageFileState.Missing;
        await Packages.AddAsync(package, Samples.Seeded, Token);

        var page = Render<PackagesPage>();

        page.WaitForAssertion(() =>
            Assert.Contains("is missing or unreadable. Restore the file", page.Find("[role=alert]").TextContent, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(0, "none")]
    [InlineData(1, "unknown")]
    public async Task Page_PodNetworkWithoutAName_SaysWhetherThereIsOne(int manifests, string text)
    {
        var package = Samples.Package();
        await Packages.AddAsync(
            new OfflinePackage
            {
                FileName = "a",
                Path = "/a",
                Size = 1,
                Sha256 = "a",
                Manifest = package.Manifest with { CniName = "", CniManifests = [.. Enumerable.Repeat("", manifests)] },
            },
            Samples.Seeded,
            Token
        );

        var page = Render<PackagesPage>();

        page.WaitForAssertion(() =>
            Assert.Equal(
                text,
                page.FindAll("[aria-label='a'] .facts dt")
                    .Single(d => d.TextContent == "Pod network")
                    .NextElementSibling?.TextContent.Trim()
            )
        );
    }

    [Fact]
    public async Task Page_PackageWithNotes_ShowsThem()
    {
        var package = Samples.Package();
        await Packages.AddAsync(
            new OfflinePackage
            {
                FileName = "a",
                Path = "/a",
                Size = 1,
                Sha256 = "a",
                Manifest = package.Manifest with { Notes = ["The file's name says v1.18.1; by its images it is v1.20.2."] },
            },
            Samples.Seeded,
            Token
        );

        var page = Render<PackagesPage>();

        page.WaitForAssertion(() =>
            Assert.Contains("name says v1.18.1; by its images", page.Find("[aria-label='a'] .facts").TextContent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Register_Folder_ShowsAResultForEachPackage()
    {
        var dialogs = RenderDialogs();
        Button(Render<PackagesPage>(), "Register the first package").Click();
        Field(dialogs, "Path of a package or of a folder with packages").Change("/srv/");

        await dialogs.InvokeAsync(() => Button(dialogs, "Register").Click());

        dialogs.WaitForAssertion(() =>
            Assert.Contains(
                "The file /srv/missing.tar.gz does not exist on the panel's server.",
                dialogs.Find("[aria-label='Packages in the folder']").TextContent,
                StringComparison.Ordinal
            )
        );
        Assert.Contains("registered: Kubernetes", dialogs.Markup, StringComparison.Ordinal);
        Assert.Single(await Packages.ListAsync(Token));
    }

    [Fact]
    public void Download_AddressForHostsToo_StartsAndIsShown()
    {
        var dialogs = RenderDialogs();
        var page = Render<PackagesPage>();
        Button(page, "Register the first package").Click();
        dialogs.FindAll("input[name=source]")[2].Change("on");
        Field(dialogs, "URL").Change(Address);
        dialogs.Find("input[type=checkbox]").Change(true);

        Button(dialogs, "Download").Click();

        dialogs.WaitForAssertion(() => Assert.Equal((Address, Address), Incoming.List().Select(p => (p.Address, p.HostAddress)).Single()));
    }

    [Theory]
    [InlineData("nonsense", "Enter a URL that starts with https://")]
    [InlineData("ftp://files.example.org/kube.tar.gz", "Enter a URL that starts with https://")]
    public void Download_NoAddress_IsNamedAtTheField(string address, string expected)
    {
        var dialogs = RenderDialogs();
        Button(Render<PackagesPage>(), "Register the first package").Click();
        dialogs.FindAll("input[name=source]")[2].Change("on");
        Field(dialogs, "URL").Change(address);

        Button(dialogs, "Download").Click();

        Assert.StartsWith(expected, dialogs.Find(".field-error").TextContent, StringComparison.Ordinal);
        Assert.Empty(Incoming.List());
    }

    [Fact]
    public void Incoming_StoppedDownload_SaysWhyAndResumesOnRequest()
    {
        var package = new IncomingPackage
        {
            FileName = "kube1.20.2.tar.gz",
            Address = Address,
            Size = 600_000_000,
            Received = 1_000_000,
            Problem = "The link was cut.",
            IsStopped = true,
            By = new Actor("1", "maria", Role.Operator, null, null),
        };
        Incoming.Packages[package.Id] = package;
        var page = Render<PackagesPage>();
        Assert.Contains("1.0 MB of 600.0 MB", page.Markup, StringComparison.Ordinal);
        Assert.Contains("The link was cut.", page.Markup, StringComparison.Ordinal);

        Button(page, "Retry").Click();

        Assert.False(Incoming.Packages[package.Id].IsStopped);
    }

    private sealed class NoAntiforgery : AntiforgeryStateProvider
    {
        public override AntiforgeryRequestToken? GetAntiforgeryToken() => null;
    }
}
