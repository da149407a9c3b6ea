using System.Text;
using Bunit;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Pages.Hosts;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class HostsPageTests : WebTestContext
{
    [Fact]
    public async Task Table_HostWasSwitchedOff_ShowsWhenItLastResponded()
    {
        await AddUsableHostsAsync();
        var host = Hosts.Hosts.Single(h => h.Name == "master1");
        (host.AnsweredAt, host.LastError) = (Time.GetUtcNow().AddHours(-3), "There is no route to it.");

        var cells = Render<HostsPage>().Find("tbody tr").Children.Select(c => c.TextContent.Trim());

        Assert.Equal(["Failing", "3 h ago"], cells.Skip(4).Take(2));
    }

    [Fact]
    public void Page_NoCredential_LeadsToCredentials()
    {
        var page = Render<HostsPage>();

        Assert.Equal("/credentials", page.Find(".empty a").GetAttribute("href"));
    }

    [Fact]
    public async Task AddHosts_InvalidLine_IsNamedAtTheField()
    {
        await AddCredentialAsync();
        var (_, dialogs) = OpenAdd();

        Field(dialogs, "Host list").Change("master1 10.0.0.11\nmaster2");
        await dialogs.InvokeAsync(() => Button(dialogs, "Add and read keys").Click());

        Assert.Contains("Line 2:", dialogs.Find(".field-error").TextContent, StringComparison.Ordinal);
        Assert.Empty(await Hosts.ListAsync(Token));
    }

    [Fact]
    public async Task AddHosts_OnlyValidLines_KeepsTheOthersWithTheirReason()
    {
        await AddCredentialAsync();
        var (_, dialogs) = OpenAdd();
        Field(dialogs, "Host list").Change("master1 10.0.0.11\nmaster2 10.0.0.300");
        await ClickAsync(dialogs, "Add and read keys");

        await ClickAsync(dialogs, "Add only valid lines");
        await UntilAsync(() => Assert.NotNull(Button(dialogs, "Approve all 1")));
        await ClickAsync(dialogs, "Close");

        await UntilAsync(() =>
            Assert.Equal(
                "# Line 2: the address \"10.0.0.300\" is neither an IP address nor a DNS name.\nmaster2 10.0.0.300\n",
                Field(dialogs, "Host list").GetAttribute("value")
            )
        );
        Assert.Equal(["master1"], (await Hosts.ListAsync(Token)).Select(h => h.Name));
    }

    [Fact]
    public async Task AddHosts_OnlyValidLinesBehindABastion_KeepsTheBastionForTheOthers()
    {
        var bastion = (await AddUsableHostsAsync())[0].Id;
        var (_, dialogs) = OpenAdd("Add hosts");
        Field(dialogs, "Host list").Change("db1 10.0.0.51\ndb2 10.0.0.300");
        Field(dialogs, "Bastion").Change(bastion.ToString());
        await ClickAsync(dialogs, "Add and read keys");

        await ClickAsync(dialogs, "Add only valid lines");
        await UntilAsync(() => Assert.NotNull(Button(dialogs, "Approve all 1")));
        await ClickAsync(dialogs, "Close");

        await UntilAsync(() => Assert.Equal(bastion.ToString(), Field(dialogs, "Bastion").GetAttribute("value")));
        Assert.Equal(bastion, Hosts.Hosts.Single(h => h.Name == "db1").BastionId);
    }

    [Fact]
    public async Task AddHosts_FileIsChosen_AddsItsLinesToTheField()
    {
        await AddCredentialAsync();
        var (_, dialogs) = OpenAdd();
        Field(dialogs, "Host list").Change("master1 10.0.0.11\n");

        Choose(dialogs, [.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes("Name;IP\nmaster2;10.0.0.12")]);

        await UntilAsync(() =>
            Assert.Equal("master1 10.0.0.11\nName;IP\nmaster2;10.0.0.12", Field(dialogs, "Host list").GetAttribute("value"))
        );
    }

    [Fact]
    public async Task AddHosts_FileIsAWorkbook_SaysWhatToDoAndKeepsTheField()
    {
        await AddCredentialAsync();
        var (_, dialogs) = OpenAdd();
        Field(dialogs, "Host list").Change("master1 10.0.0.11");

        Choose(dialogs, [.. "PK\u0003\u0004xl/workbook.xml"u8]);

        await UntilAsync(() => Assert.Contains("Save it as CSV", dialogs.Find(".field-error").TextContent, StringComparison.Ordinal));
        Assert.Equal("master1 10.0.0.11", Field(dialogs, "Host list").GetAttribute("value"));
    }

    [Fact]
    public async Task AddHosts_NetworkIsScanned_AddsTheHostsThereToTheField()
    {
        await AddCredentialAsync();
        Sessions.OnScan = (address, _) => address is "10.0.0.11" or "10.0.0.12";
        var (_, dialogs) = OpenAdd();
        Field(dialogs, "Host list").Change("web1 10.0.1.1");
        Field(dialogs, "Or scan a network").Change("10.0.0.0/28");

        await ClickAsync(dialogs, "Scan");

        await UntilAsync(() => Assert.Equal("web1 10.0.1.1\n10.0.0.11\n10.0.0.12", Field(dialogs, "Host list").GetAttribute("value")));
    }

    [Fact]
    public async Task AddHosts_NameIsTaken_IsAnAlert()
    {
        await AddUsableHostsAsync();
        var (_, dialogs) = OpenAdd("Add hosts");

        Field(dialogs, "Host list").Change("master1 10.0.0.99");
        await dialogs.InvokeAsync(() => Button(dialogs, "Add and read keys").Click());

        Assert.Contains("A host named master1 already exists", dialogs.Find("[role=alert]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AddHosts_ListIsPasted_ShowsFingerprintsAndSendsNothingBeforeApproval()
    {
        var dialogs = await PasteAsync();

        Assert.Equal(
            [SampleSessions.KeyOf("10.0.0.11").Fingerprint, SampleSessions.KeyOf("10.0.0.12").Fingerprint],
            dialogs.FindAll("td.fingerprint").Select(t => t.TextContent)
        );
        Assert.Equal(0, Sessions.Opened);
        Assert.All(await Hosts.ListAsync(Token), h => Assert.Null(h.TrustedKey));
    }

    [Fact]
    public async Task ApproveAll_Clicked_ApprovesKeysAndReadsFacts()
    {
        var dialogs = await PasteAsync();

        await dialogs.InvokeAsync(() => Button(dialogs, "Approve all 2").Click());

        await UntilAsync(() => Assert.Contains("2 of 2 done", dialogs.Markup, StringComparison.Ordinal));
        Assert.All(await Hosts.ListAsync(Token), h =>
            Assert.Equal((SampleSessions.KeyOf(h.Address), h.Name), (h.TrustedKey, h.Facts?.HostName))
        );
    }

    [Fact]
    public async Task ApproveOne_Clicked_LeavesTheOther()
    {
        var dialogs = await PasteAsync();

        await dialogs.InvokeAsync(() => dialogs.Find("button[aria-label='Approve master2']").Click());

        await UntilAsync(() => Assert.Contains("1 of 2 done", dialogs.Markup, StringComparison.Ordinal));
        Assert.Equal(["master2"], (await Hosts.ListAsync(Token)).Where(h => h.TrustedKey is not null).Select(h => h.Name));
    }

    [Fact]
    public async Task ApproveKnownKeys_FileHasOneHost_ApprovesItAndNamesTheOther()
    {
        const string Key = "AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB";
        Sessions.OnReadKey = (_, _) => HostKey.Read(Convert.FromBase64String(Key));
        var dialogs = await PasteAsync();
        await ClickAsync(dialogs, "Approve the keys of a known_hosts file");

        Field(dialogs, "Text of the file").Change($"10.0.0.11 ssh-ed25519 {Key}");
        await dialogs.InvokeAsync(() => Button(dialogs, "Approve known keys").Click());

        await UntilAsync(() => Assert.Contains("1 of 2 done", dialogs.Markup, StringComparison.Ordinal));
        Assert.Contains("There is no key of 10.0.0.12 in known_hosts.", dialogs.Markup, StringComparison.Ordinal);
        Assert.Equal(["master1"], (await Hosts.ListAsync(Token)).Where(h => h.TrustedKey is not null).Select(h => h.Name));
    }

    [Fact]
    public async Task ApproveKnownKeys_FileIsChosen_ShowsItsText()
    {
        const string Line = "10.0.0.11 ssh-ed25519 AAAA";
        var dialogs = await PasteAsync();
        await ClickAsync(dialogs, "Approve the keys of a known_hosts file");

        Choose(dialogs, [.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes(Line)]);

        await UntilAsync(() => Assert.Equal(Line, Field(dialogs, "Text of the file").GetAttribute("value")));
    }

    [Fact]
    public async Task ApproveKeys_HostIsUnreachable_SaysWhyAndOffersToRetry()
    {
        Sessions.Unreachable["10.0.0.12"] = true;

        var dialogs = await PasteAsync();

        Assert.Contains("10.0.0.12 does not respond", dialogs.Markup, StringComparison.Ordinal);
        Assert.NotNull(dialogs.Find("button[aria-label='Read the key of master2 again']"));
        Assert.NotNull(Button(dialogs, "Approve all 1"));
    }

    [Fact]
    public async Task ChangedKey_Page_ShowsBothFingerprintsAndRequiresAComparison()
    {
        var host = await AddChangedAsync();
        var dialogs = RenderDialogs();
        var page = Render<HostsPage>();
        var alert = page.Find("[role=alert]").TextContent;
        Assert.Contains(host.TrustedKey!.Fingerprint, alert, StringComparison.Ordinal);
        Assert.Contains(host.SeenKey!.Fingerprint, alert, StringComparison.Ordinal);

        await page.InvokeAsync(() => Button(page, "Review new key").Click());

        Assert.True(Button(dialogs, "Approve new key").HasAttribute("disabled"));
        dialogs.Find("input[type=checkbox]").Change(true);
        await dialogs.InvokeAsync(() => Button(dialogs, "Approve new key").Click());
        await UntilAsync(() => Assert.Empty(page.FindAll("[role=alert]")));
        Assert.Equal(host.SeenKey, (await Hosts.FindAsync(host.Id, Token))!.TrustedKey);
    }

    [Fact]
    public async Task Filters_InTheAddress_SelectHostsForThePageAndItsExport()
    {
        await AddUsableHostsAsync();
        Hosts.Hosts.Single(h => h.Name == "worker2").LastError = "There is no route to it.";
        Services.GetRequiredService<NavigationManager>().NavigateTo("/hosts?state=Failing&q=worker%20route");

        var page = Render<HostsPage>();

        Assert.Equal(["worker2"], page.FindAll("a.name").Select(a => a.TextContent));
        Assert.Contains("1 of 5 hosts", page.Markup, StringComparison.Ordinal);
        Assert.Equal("/hosts.csv?state=Failing&q=worker%20route", Button(page, "Export CSV").GetAttribute("href"));
    }

    [Fact]
    public async Task Selection_OfSomeHosts_IsRefreshedAndDeletedTogether()
    {
        await AddUsableHostsAsync();
        var dialogs = RenderDialogs();
        var page = Render<HostsPage>();
        page.Find("input[aria-label='Select worker1']").Change(true);
        page.Find("input[aria-label='Select worker2']").Change(true);
        Assert.Contains("2 selected", page.Markup, StringComparison.Ordinal);

        await page.InvokeAsync(() => Button(page, "Refresh selected").Click());
        await UntilAsync(() => Assert.Equal(2, Sessions.Opened));
        await page.InvokeAsync(() => Button(page, "Delete selected").Click());
        await dialogs.InvokeAsync(() => Button(dialogs, "Delete hosts").Click());

        await UntilAsync(() => Assert.Equal(["master1", "master2", "master3"], page.FindAll("a.name").Select(a => a.TextContent)));
    }

    [Fact]
    public async Task LabelSelected_SomeHosts_AreFoundByTheLabel()
    {
        await AddUsableHostsAsync();
        var dialogs = RenderDialogs();
        Services.GetRequiredService<NavigationManager>().NavigateTo("/hosts?q=worker");
        var page = Render<HostsPage>();
        page.Find("input[aria-label='Select all hosts of the list']").Change(true);

        await page.InvokeAsync(() => Button(page, "Label selected…").Click());
        Field(dialogs, "Add").Change("rack2");
        await dialogs.InvokeAsync(() => Button(dialogs, "Save").Click());

        await UntilAsync(() => Assert.Equal(["rack2", "rack2"], page.FindAll(".with > a.name + .tag").Select(t => t.TextContent)));
        Services.GetRequiredService<NavigationManager>().NavigateTo("/hosts?label=Rack2");
        Assert.Equal(["worker1", "worker2"], Render<HostsPage>().FindAll("a.name").Select(a => a.TextContent));
    }

    [Fact]
    public async Task Header_Clicked_SortsAndSaysSo()
    {
        await AddUsableHostsAsync();
        var page = Render<HostsPage>();

        await ClickAsync(page, "Name");

        Assert.Equal("worker2", page.Find("a.name").TextContent);
        Assert.Equal("Name", page.Find("th[aria-sort=descending]").TextContent.Trim());
    }

    [Fact]
    public async Task HostPage_ServerRequiresSha1_NamesTheAlgorithms()
    {
        var credential = await AddCredentialAsync();
        var host = Samples.Usable("old", "10.0.0.31", credential.Id);
        host.Facts = host.Facts! with { OldSshAlgorithms = ["ssh-rsa", "hmac-sha1"] };
        await Hosts.AddAsync([host], Samples.Seeded, Token);

        var page = Render<HostPage>(p => p.Add(c => c.Id, host.Id));

        await UntilAsync(() => Assert.Contains("requires SHA-1 (ssh-rsa, hmac-sha1)", page.Markup, StringComparison.Ordinal));
    }

    private static void Choose(IRenderedComponent<MudDialogProvider> dialogs, byte[] file) =>
        dialogs.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromBinary(file, "hosts"));

    private async Task<Host> AddChangedAsync()
    {
        var credential = await AddCredentialAsync();
        var host = Samples.Usable("spare", "10.0.0.31", credential.Id);
        host.SeenKey = SampleSessions.KeyOf("elsewhere");
        await Hosts.AddAsync([host], Samples.Seeded, Token);
        return host;
    }

    private (IRenderedComponent<HostsPage> Page, IRenderedComponent<MudDialogProvider> Dialogs) OpenAdd(
        string button = "Add the first hosts"
    )
    {
        var dialogs = RenderDialogs();
        var page = Render<HostsPage>();
        Button(page, button).Click();
        return (page, dialogs);
    }

    private async Task<IRenderedComponent<MudDialogProvider>> PasteAsync()
    {
        await AddCredentialAsync();
        var (_, dialogs) = OpenAdd();
        Field(dialogs, "Host list").Change("master1 10.0.0.11\nmaster2 10.0.0.12:22 admin");
        await dialogs.InvokeAsync(() => Button(dialogs, "Add and read keys").Click());
        await UntilAsync(() => Assert.Equal(2, dialogs.FindAll("td.fingerprint").Count));
        await UntilAsync(() => Assert.DoesNotContain("Reading host key", dialogs.Markup, StringComparison.Ordinal));
        return dialogs;
    }
}
