using Bunit;
using ClusterPanel.Core.Backups;
using ClusterPanel.Web.Components.Pages.Backups;

namespace ClusterPanel.Web.Tests.Dependents;

public sealed class DependentsPagesTests : WebTestContext
{
    private readonly BackupTarget _target = new("far") { Sftp = new("a.invalid", 22, "a", "b", MemoryFolder.HostKey) };

    public DependentsPagesTests()
    {
        var backup = new Backup(Guid.NewGuid(), Guid.NewGuid(), "gone", BackupOrigin.Scheduled)
        {
            TargetId = _target.Id,
            FileName = "gone.gpg",
            Size = 1,
            VerifiedAt = Time.GetUtcNow(),
        };
        Backups.Targets[_target.Id] = (_target, new("secret"));
        Backups.Backups[backup.Id] = (backup, "key");
    }

    [Fact]
    public async Task Download_FileHasLeftItsServer_SaysWhyAndIsNoLongerOffered()
    {
        var page = Render<BackupsPage>();

        await ClickAsync(page, "Download");

        await UntilAsync(() => Assert.Contains("File missing", page.Markup, StringComparison.Ordinal));
        Assert.Contains("The file gone.gpg is missing from its target", page.Markup, StringComparison.Ordinal);
        Assert.Empty(page.FindAll("a[download]"));
    }

    [Fact]
    public async Task Remove_TargetHasBackups_NamesThemAndNeedsItsNameTyped()
    {
        var dialogs = RenderDialogs();
        var removing = ClickAsync(Render<BackupsPage>(), "Remove");
        await UntilAsync(() => Assert.Contains("has backups of gone", dialogs.Markup, StringComparison.Ordinal));

        await ClickAsync(dialogs, "Remove target");
        Assert.Single(Backups.Targets);
        await dialogs.InvokeAsync(() => Field(dialogs, "Type far to confirm").Change("far"));
        await ClickAsync(dialogs, "Remove target");

        await removing;
        Assert.Empty(Backups.Targets);
    }
}
