using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class PackageStoreTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task Find_StoredPackage_ReadsItCompletely()
    {
        var package = Sample.Package();
        await Panel.Packages.AddAsync(package, TestPanel.Seeded, Stop);
        package.FileState = PackageFileState.Missing;

        Assert.Equivalent(package, await Panel.Packages.FindAsync(package.Id, Stop), strict: true);
    }

    [Fact]
    public async Task List_Several_IsNewestVersionFirst()
    {
        OfflinePackage[] packages = [Sample.Package(9), Sample.Package(31), Sample.Package(31, Sample.Noon.AddDays(1)), Sample.Package(20)];
        foreach (var package in packages)
        {
            await Panel.Packages.AddAsync(package, TestPanel.Seeded, Stop);
        }

        Assert.Equal(
            [packages[2].Id, packages[1].Id, packages[3].Id, packages[0].Id],
            (await Panel.Packages.ListAsync(Stop)).Select(p => p.Id)
        );
    }

    [Fact]
    public async Task List_OneOfTwoFilesIsMissing_TheOtherIsFirst()
    {
        var there = await AddFileAsync("kube-a.tar.gz");
        await Panel.Packages.AddAsync(Sample.Package(20, Sample.Noon.AddDays(1)), TestPanel.Seeded, Stop);

        Assert.Equal(
            [PackageFileState.Unchanged, PackageFileState.Missing],
            (await Panel.Packages.ListAsync(Stop)).Select(p => p.FileState)
        );
        Assert.Equal(there.Id, (await Panel.Packages.ListAsync(Stop))[0].Id);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public async Task Start_DataDirectoryHasMoved_FindsThePackageInIt(int moreBytes, bool isFound)
    {
        var moved = Path.Combine(Panel.Get<IOptions<PanelOptions>>().Value.EffectiveDataDirectory, "packages/1/kube.tar.gz");
        Directory.CreateDirectory(Path.GetDirectoryName(moved)!);
        await File.WriteAllBytesAsync(moved, new byte[3 + moreBytes], Stop);
        var package = new OfflinePackage
        {
            FileName = "kube.tar.gz",
            Path = "/earlier/clusterpanel/packages/1/kube.tar.gz",
            Size = 3,
            Sha256 = Sample.Package().Sha256,
            Manifest = Sample.Package().Manifest,
        };
        await Panel.Packages.AddAsync(package, TestPanel.Seeded, Stop);

        await Panel.StartAsync();

        Assert.Equal(isFound ? moved : package.Path, (await Panel.Packages.FindAsync(package.Id, Stop))!.Path);
    }

    [Fact]
    public async Task Add_SameContent_NamesTheExistingPackage()
    {
        var there = await AddFileAsync("kube-b.tar.gz");

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Packages.AddAsync(Again(there, "/copy"), TestPanel.Seeded, Stop)
        );

        Assert.Contains(there.Path, conflict.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Add_SameContentReadByAnEarlierVersion_IsCompleted()
    {
        var package = await AddFileAsync("kube-d.tar.gz", m => m with { CniTexts = null });

        var added = await Panel.Packages.AddAsync(
            new()
            {
                FileName = package.FileName,
                Path = package.Path,
                Size = 1,
                Sha256 = package.Sha256,
                Manifest = Sample.Package().Manifest,
            },
            TestPanel.Seeded,
            Stop
        );

        Assert.Equal(package.Id, added.Id);
        Assert.Equal(["conf/net/cni.yaml"], (await Panel.Packages.FindAsync(package.Id, Stop))!.Manifest.CniTexts!.Keys);
    }

    [Fact]
    public async Task Add_SameContentAfterTheFileWasMoved_UpdatesThePath()
    {
        var package = await AddFileAsync("kube-c.tar.gz");
        var moved = package.Path + ".moved";
        File.Move(package.Path, moved);
        Assert.Equal(PackageFileState.Missing, (await Panel.Packages.FindAsync(package.Id, Stop))!.FileState);

        var added = await Panel.Packages.AddAsync(Again(package, moved), TestPanel.Seeded, Stop);

        Assert.Equal((package.Id, moved, PackageFileState.Unchanged), (added.Id, added.Path, added.FileState));
        var found = await Panel.Packages.FindAsync(package.Id, Stop);
        Assert.Equal((moved, "again", PackageFileState.Unchanged), (found!.Path, found.FileName, found.FileState));
    }

    [Fact]
    public async Task Delete_ClusterIsBeingCreatedFromIt_NamesTheCluster()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Packages.DeleteAsync(cluster.Spec.PackageId, TestPanel.Seeded, Stop)
        );

        Assert.Contains(cluster.Name, conflict.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delete_ClusterIsCreated_IsDeleted()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.Leases.SucceedAsync((await Panel.Leases.ClaimAsync("me", Stop))!, cluster.Spec, null, Stop);

        await Panel.Packages.DeleteAsync(cluster.Spec.PackageId, TestPanel.Seeded, Stop);

        Assert.Empty(await Panel.Packages.ListAsync(Stop));
    }

    [Theory]
    [InlineData(DeploymentStatus.Queued)]
    [InlineData(DeploymentStatus.Failed)]
    public async Task Delete_HostsAreBeingAddedFromIt_NamesTheDeployment(DeploymentStatus status)
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.Leases.SucceedAsync((await Panel.Leases.ClaimAsync("me", Stop))!, cluster.Spec, null, Stop);
        await ChangeAsync(cluster, DeploymentKind.AddNodes, Sending(cluster.Spec));
        if (status == DeploymentStatus.Failed)
        {
            var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
            await Panel.Leases.BeginAsync(lease, cluster.Spec, cluster.Spec.PackageId, Stop);
            await Panel.Leases.FinishAsync(lease, status, "no", Stop);
        }

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Packages.DeleteAsync(cluster.Spec.PackageId, TestPanel.Seeded, Stop)
        );

        Assert.StartsWith($"\"Add nodes to {cluster.Name}\" needs this package", conflict.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delete_OtherWorkHasRunWhileItsDeploymentIsStopped_IsStillRefused()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.Leases.SucceedAsync((await Panel.Leases.ClaimAsync("me", Stop))!, cluster.Spec, null, Stop);
        await RunAsync(DeploymentKind.AddNodes, Sending(cluster.Spec), cluster.Spec.PackageId, DeploymentStatus.Failed);
        await RunAsync(DeploymentKind.SwitchOffFloatingIps, Sample.Plan(cluster), null, DeploymentStatus.Canceled);

        await Assert.ThrowsAsync<ConflictException>(() => Panel.Packages.DeleteAsync(cluster.Spec.PackageId, TestPanel.Seeded, Stop));

        async Task RunAsync(DeploymentKind kind, Plan plan, Guid? neededPackageId, DeploymentStatus status)
        {
            await ChangeAsync(cluster, kind, plan);
            var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
            await Panel.Leases.BeginAsync(lease, cluster.Spec, neededPackageId, Stop);
            await Panel.Leases.FinishAsync(lease, status, "no", Stop);
        }
    }

    // After the repair, the cluster itself needs no package.
    [Fact]
    public async Task Delete_DeploymentNeedsItAfterItHasWaited_NamesTheDeployment()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        await ChangeAsync(cluster, DeploymentKind.AddNodes, Sending(cluster.Spec));
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        await ChangeAsync(cluster, DeploymentKind.RepairNodes, Sample.Plan(cluster));
        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Packages.DeleteAsync(cluster.Spec.PackageId, TestPanel.Seeded, Stop)
        );

        Assert.StartsWith($"\"Add nodes to {cluster.Name}\" needs this package", conflict.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delete_PackageOfALaterVersion_IsPossibleOnceTheUpgradeHasStopped()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        var (next, last) = (Sample.Package(21), Sample.Package(22));
        await Panel.Packages.AddAsync(next, TestPanel.Seeded, Stop);
        await Panel.Packages.AddAsync(last, TestPanel.Seeded, Stop);
        var first = Sending(cluster.Spec with { PackageId = next.Id });
        var second = Sending(cluster.Spec with { PackageId = last.Id });
        await ChangeAsync(
            cluster,
            DeploymentKind.UpgradeCluster,
            second with
            {
                Stages = [.. first.Stages, .. second.Stages],
                Milestones = [new(1, first.Spec)],
            }
        );

        await Assert.ThrowsAsync<ConflictException>(() => Panel.Packages.DeleteAsync(last.Id, TestPanel.Seeded, Stop));
        await Panel.FinishAsync(DeploymentStatus.Canceled);
        await Panel.Packages.DeleteAsync(last.Id, TestPanel.Seeded, Stop);

        Assert.Null(await Panel.Packages.FindAsync(last.Id, Stop));
    }

    [Fact]
    public async Task UpdateAsync_HostAddress_IsStored()
    {
        var package = Sample.Package();
        await Panel.Packages.AddAsync(package, TestPanel.Seeded, Stop);
        package.HostAddress = "https://files.example.org/kube.tar.gz";

        await Panel.Packages.UpdateAsync(package, TestPanel.Seeded, Stop);

        Assert.Equal(package.HostAddress, (await Panel.Packages.FindAsync(package.Id, Stop))!.HostAddress);
    }

    [Fact]
    public async Task UpdateAsync_PackageWasDeleted_SaysSo() =>
        await Assert.ThrowsAnyAsync<KeyNotFoundException>(() => Panel.Packages.UpdateAsync(Sample.Package(), TestPanel.Seeded, Stop));

    private static Plan Sending(ClusterSpec spec) =>
        new(
            "Send",
            [
                new Stage(
                    "send-package",
                    "send-package",
                    "Send package",
                    5,
                    [new StageHost(spec.Members[0], [new PlannedCommand("send", CommandKind.Upload, "Send the package", "")])]
                ),
            ],
            spec
        );

    private async Task ChangeAsync(Cluster cluster, DeploymentKind kind, Plan plan) =>
        await Panel.Deployments.ChangeClusterAsync(
            new Deployment
            {
                ClusterId = cluster.Id,
                ClusterName = cluster.Name,
                Kind = kind,
                CreatedBy = "olga",
                CreatedAt = Sample.Noon.AddDays(1),
            },
            plan,
            (await Panel.Clusters.FindAsync(cluster.Id, Stop))!,
            TestPanel.Seeded,
            Stop
        );

    private static OfflinePackage Again(OfflinePackage package, string path) =>
        new()
        {
            FileName = "again",
            Path = path,
            Size = package.Size,
            Sha256 = package.Sha256,
            Manifest = package.Manifest,
        };

    private async Task<OfflinePackage> AddFileAsync(string name, Func<PackageManifest, PackageManifest>? change = null)
    {
        var path = Path.Combine(Settings.DataDirectory, name);
        await File.WriteAllTextAsync(path, "x", Stop);
        var sample = Sample.Package();
        var manifest = sample.Manifest with { FileTime = File.GetLastWriteTimeUtc(path) };
        var package = new OfflinePackage
        {
            FileName = name,
            Path = path,
            Size = 1,
            Sha256 = sample.Sha256,
            Manifest = change?.Invoke(manifest) ?? manifest,
        };
        return await Panel.Packages.AddAsync(package, TestPanel.Seeded, Stop);
    }
}
