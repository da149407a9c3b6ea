using System.Text.Json;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Web.Tests.Dependents;

/// <summary>Files that go without the panel's doing, and the ways out of the refusals in <see cref="DependentsTests"/>.</summary>
public sealed class MissingFilesTests : IAsyncLifetime
{
    private readonly DependentsPanel _panel = new();

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => _panel.InitializeAsync();

    public ValueTask DisposeAsync() => _panel.DisposeAsync();

    [Fact]
    public async Task Files_StayBehindInAMove_AreFindingsUntilTheyReturn()
    {
        var backup = await _panel.AddBackupAsync("newest", BackupTarget.Disk.Id, isVerified: true);
        string[] files =
        [
            (await _panel.Get<IPackageStore>().FindAsync(_panel.IdOf("package"), Stop))!.Path,
            _panel.Get<IImageStore>().PathOf(_panel.Image)!,
            Path.Combine(_panel.DataDirectory, "backups", backup.FileName),
        ];

        Array.ForEach(files, f => File.Move(f, f + ".away"));

        var findings = await _panel.FindMissingAsync();
        Assert.Equal([Remedy.Packages, Remedy.Images, Remedy.Backups], findings.Select(f => f.Remedy));
        Assert.All(findings, f => Assert.Equal(HealthLevel.Degraded, f.Level));
        Assert.Equal((false, true), await ReadAsync("newest"));

        // A copy that was cut off is no better.
        Array.ForEach(files, f => File.WriteAllBytes(f, []));
        Assert.Equal(3, (await _panel.FindMissingAsync()).Count);

        Array.ForEach(files, f => File.Move(f + ".away", f, overwrite: true));
        Assert.Empty(await _panel.FindMissingAsync());
        Assert.Equal((true, false), await ReadAsync("newest"));
    }

    [Fact]
    public async Task Backup_FileHasLeftItsServer_IsNeitherVerifiedNorLoggedAsDownloadedOrDeleted()
    {
        _panel.Folder("far").Files.Clear();
        _panel.Folder("old").Files.Clear();

        Assert.Equal(409, (await _panel.SendAsync("GET /backups/{last}/file")).Status);
        Assert.StartsWith("failed", Assert.Single(await AuditAsync("backup.download")).Result, StringComparison.Ordinal);
        Assert.Equal((false, true), await ReadAsync("last"));
        Assert.Equal(409, (await _panel.SendAsync("DELETE /backups/{older}")).Status);
        Assert.Empty(await AuditAsync("backup.delete"));
        Assert.Equal(204, (await _panel.SendAsync("DELETE /backups/{older}")).Status);
        Assert.Equal("only the record: the file was missing", Assert.Single(await AuditAsync("backup.delete")).Before);

        Assert.Equal(HealthLevel.Degraded, Assert.Single(await _panel.FindMissingAsync()).Level);
        await _panel.AddBackupAsync("next", BackupTarget.Disk.Id, isVerified: true);
        Assert.Equal(HealthLevel.Healthy, Assert.Single(await _panel.FindMissingAsync()).Level);
    }

    [Fact]
    public async Task Target_FilesWereMovedToAnotherFolder_FollowsThem()
    {
        var (name, content) = Assert.Single(_panel.Folder("far").Files);
        _panel.Folder("far").Files.Clear();
        _panel.Folder("new").Files[name] = content;
        Assert.Equal(204, (await _panel.SendAsync("POST /backups/targets/{far}/test")).Status);
        Assert.Equal((false, true), await ReadAsync("last"));

        Assert.Equal(200, (await _panel.SendAsync("PUT /backups/targets/{far}", DependentsPanel.TargetIn("new"))).Status);

        Assert.Equal((true, false), await ReadAsync("last"));
        await _panel.AssertWorksAsync();
    }

    [Fact]
    public async Task Refusals_UserHasDoneWhatTheySay_End()
    {
        var copy = await _panel.AddPackageAsync("copy", m => m);
        Assert.Equal(204, (await _panel.SendAsync("DELETE /clusters/{half}")).Status);
        Assert.Equal(204, (await _panel.SendAsync("DELETE /packages/{package}")).Status);
        Assert.Equal(409, (await _panel.SendAsync("DELETE /packages/{copy}?force=true")).Status);
        _panel.Accepted = "changed on the hosts";
        Assert.Equal(200, (await _panel.SendAsync("PUT /credentials/{credential}", """{"password":"changed on the hosts"}""")).Status);
        await _panel.AssertWorksAsync();

        Assert.Equal(204, (await _panel.SendAsync("DELETE /packages/{earlier}?force=true")).Status);
        Assert.Equal(204, (await _panel.SendAsync("DELETE /backups/targets/{old}?force=true")).Status);
        Assert.Single(_panel.Folder("old").Files);

        Assert.Equal(200, (await _panel.SendAsync("DELETE /clusters/{prod}/kubeconfigs/{kubeconfig}")).Status);
        Assert.Equal(204, (await _panel.SendAsync("DELETE /clusters/{prod}")).Status);
        Assert.Equal((true, false), await ReadAsync("last"));
        Assert.Equal(204, (await _panel.SendAsync("DELETE /backups/{last}")).Status);
        Assert.Equal(204, (await _panel.SendAsync("DELETE /packages/{copy}")).Status);
        Assert.False(File.Exists(copy.Path));
    }

    private Task<IReadOnlyList<AuditEntry>> AuditAsync(string action) =>
        _panel.Get<IAuditStore>().ReadAsync(new AuditQuery(10, null, action), Stop);

    private async Task<(bool IsVerified, bool IsMissing)> ReadAsync(string name)
    {
        var backups = (await _panel.SendAsync("GET /backups")).Body.GetProperty("items").EnumerateArray();
        var backup = backups.Single(b => b.GetProperty("id").GetGuid() == _panel.IdOf(name));
        return (Has("verifiedAt"), Has("missingSince"));

        bool Has(string field) => backup.GetProperty(field).ValueKind != JsonValueKind.Null;
    }
}
