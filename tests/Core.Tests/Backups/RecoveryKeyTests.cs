using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Tests.Changes;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class RecoveryKeyTests
{
    private readonly ClusterChangeBench _bench = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private BackupService Service => _bench.BackupService;

    [Fact]
    public async Task Show_UntilACopyIsConfirmed_GivesTheKeyOfTheBackups()
    {
        var used = await _bench.Backups.EnsureRecoveryKeyAsync(Stop);
        Assert.Equal(used, await Service.ShowRecoveryKeyAsync(Stop));
        Assert.Equal(used, await Service.ShowRecoveryKeyAsync(Stop));

        await Service.ConfirmRecoveryKeyAsync(used.ToLowerInvariant(), Stop);

        Assert.True((await Service.DescribeRecoveryKeyAsync(Stop))!.IsSaved);
        await Assert.ThrowsAsync<ConflictException>(() => Service.ShowRecoveryKeyAsync(Stop));
    }

    [Fact]
    public async Task Show_KeyOfAnEarlierVersion_IsRefused()
    {
        _bench.Backups.RecoveryKey = SampleBackup.Key;

        await Assert.ThrowsAsync<ConflictException>(() => Service.ShowRecoveryKeyAsync(Stop));
    }

    [Fact]
    public async Task Confirm_KeyThatWasReplacedMeanwhile_LeavesTheNewOneUnsaved()
    {
        var first = await Service.ShowRecoveryKeyAsync(Stop);
        var second = await Service.CreateRecoveryKeyAsync(Stop);

        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => Service.ConfirmRecoveryKeyAsync(first, Stop));

        Assert.Equal("recoveryKey", Assert.Single(refusal.Errors).Field);
        Assert.Equal(second, await Service.ShowRecoveryKeyAsync(Stop));
    }

    [Fact]
    public async Task Create_NobodyHasSeenTheKeyOfTheFirstBackup_GivesThatKeyOnce()
    {
        var used = await _bench.Backups.EnsureRecoveryKeyAsync(Stop);

        Assert.Equal(used, await Service.CreateRecoveryKeyAsync(Stop));
        Assert.NotEqual(used, await Service.CreateRecoveryKeyAsync(Stop));
    }
}
