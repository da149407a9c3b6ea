using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Tests.Changes;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class BackupBeforeChangeTests
{
    private static readonly ResetCluster Reset = new(Samples.ClusterId, []);

    private readonly ClusterChangeBench _bench = new() { Etcd = Etcdctl.Running(("h1", "3.4.13"), ("h2", "3.4.13"), ("h3", "3.4.13")) };

    [Theory]
    [InlineData(DeploymentKind.ResetCluster)]
    [InlineData(DeploymentKind.UpgradeCluster)]
    public async Task Plan_TargetFails_GoesOnOnlyWithTheRiskAndStillTriesTheBackup(DeploymentKind kind)
    {
        var package = Samples.OtherPackage("v1.21.2");
        _bench.Packages.Packages.Add(package);
        ClusterChange change = kind == DeploymentKind.ResetCluster ? Reset : new UpgradeCluster(Samples.ClusterId, [package.Id]);
        Assert.Equal([("save-backup", false), ("verify-backup", false)], FirstTwo(await _bench.PlanAsync(change)));
        Assert.Empty(_bench.Folder.Files);

        _bench.Folder.OnChange = () => throw new IOException("No space left");

        var risk = Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(change))).Risks);
        Assert.Equal("no-backup", risk.Name);
        Assert.Contains("No space left", risk.What.English, StringComparison.Ordinal);
        var accepted = await _bench.PlanAsync(change with { Accepted = [risk.Name] });
        Assert.Equal([("save-backup", true), ("verify-backup", true)], FirstTwo(accepted));

        static IEnumerable<(string, bool)> FirstTwo(Plan plan) => plan.Stages.Take(2).Select(s => (s.Step, s.Optional));
    }

    [Fact]
    public async Task Plan_LastTryHasFailedInItsBackup_HasTheRiskUntilABackupIsVerified()
    {
        var failed = await _bench.StartAsync(Reset, (await _bench.PreviewAsync(Reset)).Hash);
        _bench.Store.Put(
            new Attempt
            {
                DeploymentId = failed.Id,
                Stage = "verify-backup",
                HostId = Samples.HostId(1),
                Number = 1,
                Status = StepStatus.Failed,
            }
        );
        failed.Status = DeploymentStatus.Failed;
        failed.EndedAt = Samples.Now;

        Assert.Equal("no-backup", Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Reset))).Risks).Name);

        var backup = new Backup(Guid.NewGuid(), Samples.ClusterId, "blue", BackupOrigin.Requested) { VerifiedAt = Samples.Now.AddHours(1) };
        _bench.Backups.Backups[backup.Id] = (backup, SampleBackup.Key);
        Assert.False((await _bench.PlanAsync(Reset)).Stages[0].Optional);
    }

    [Fact]
    public async Task Reset_FirstMasterIsSkipped_BacksUpOnAnother()
    {
        var plan = await _bench.PlanAsync(Reset with { LeaveOut = [Samples.HostId(1)] });

        Assert.Equal(("save-backup", "h2"), (plan.Stages[0].Step, plan.Stages[0].Hosts[0].Member.HostName));
    }

    [Fact]
    public async Task Reset_ApiRespondsButNoMasterCanGiveASnapshot_NeedsTheRisk()
    {
        var change = Reset with { LeaveOut = [.. _bench.Cluster.Spec.ControlPlane.Select(m => m.HostId)] };

        await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(change));
        Assert.Equal("clean-host", (await _bench.PlanAsync(change with { Accepted = ["no-backup"] })).Stages[0].Step);
    }

    [Theory]
    [InlineData(ClusterStatus.Ready)]
    [InlineData(ClusterStatus.Creating)]
    [InlineData(ClusterStatus.Resetting)]
    public async Task Reset_ClusterIsDownOrIncomplete_NeedsNeitherABackupNorARisk(ClusterStatus status)
    {
        _bench.Cluster.Status = status;
        _bench.Api.Running = status == ClusterStatus.Ready ? null : _bench.Api.Running;
        _bench.Folder.OnChange = () => throw new IOException("No space left");

        Assert.Equal("clean-host", (await _bench.PlanAsync(Reset)).Stages[0].Step);
    }
}
