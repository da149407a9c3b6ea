using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class HostStoreTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task Find_AllFieldsSet_ReadsThemCompletely()
    {
        var credential = await Panel.AddCredentialAsync();
        var host = Sample.Host(credential.Id);
        host.Port = 2222;
        host.User = "ops";
        host.SeenKey = new HostKey("ssh-ed25519", "SHA256:seen");
        host.TrustedKey = new HostKey("ssh-ed25519", "SHA256:trusted");
        host.Facts = Sample.Facts();
        host.FactsAt = Sample.Noon;
        host.LastError = "it broke";
        await Panel.Hosts.AddAsync([host], TestPanel.Seeded, Stop);

        var found = await Panel.Hosts.FindAsync(host.Id, Stop);

        Assert.Equivalent(host, found, strict: true);
        Assert.Equal(Sample.Noon, found!.FactsAt);
    }

    [Theory]
    [InlineData(DeploymentStatus.Succeeded, "node-1", "other", true)]
    [InlineData(DeploymentStatus.Succeeded, "node-1", "NODE-1", false)]
    [InlineData(DeploymentStatus.Succeeded, "reinstalled", "other", false)]
    [InlineData(DeploymentStatus.Failed, "node-1", "other", false)]
    public async Task TryRename_Node_ChangesHostAndClusterOrNeither(DeploymentStatus status, string name, string other, bool renames)
    {
        var (host, package) = (Sample.Host((await Panel.AddCredentialAsync()).Id), Sample.Package());
        host.Facts = Sample.Facts();
        await Panel.Hosts.AddAsync([host, Sample.Host(host.CredentialId, other)], TestPanel.Seeded, Stop);
        await Panel.Packages.AddAsync(package, TestPanel.Seeded, Stop);
        var cluster = Sample.Cluster(package, [host]);
        cluster.Spec = cluster.Spec with { Members = [cluster.Spec.Members[0] with { NodeName = "node-1" }] };
        await Panel.CreateClusterAsync(cluster);
        Assert.False(await Panel.Hosts.TryRenameAsync(host.Id, name, TestPanel.Seeded, Stop));
        await Panel.FinishAsync(status);

        Assert.Equal(renames, await Panel.Hosts.TryRenameAsync(host.Id, name, TestPanel.Seeded, Stop));

        cluster = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        Assert.Equal(renames ? name : host.Name, cluster.Spec.Members[0].HostName);
        Assert.Equal([host.Id], NamedHosts.Members([host.Name], cluster, "hosts"));
        Assert.Equal(renames ? name : host.Name, Assert.Single(await Panel.Hosts.ListAsync(Stop), h => h.IsCalled(host.Name)).Name);
    }

    [Fact]
    public async Task Note_AnswersAndFailures_KeepsTheLatestAndTheVersion()
    {
        var host = Sample.Host((await Panel.AddCredentialAsync()).Id);
        await Panel.Hosts.AddAsync([host], TestPanel.Seeded, Stop);

        await Panel.Hosts.NoteFailureAsync(host.Id, "off\0", Sample.Noon.AddMinutes(-2), Stop);
        Assert.StartsWith("off", (await Panel.Hosts.FindAsync(host.Id, Stop))!.LastError?.English, StringComparison.Ordinal);
        await Panel.Hosts.NoteAnswersAsync([host.Id, Guid.NewGuid()], Sample.Noon, Stop);
        await Panel.Hosts.NoteAnswersAsync([host.Id], Sample.Noon.AddMinutes(-1), Stop);
        await Panel.Hosts.NoteFailureAsync(host.Id, "late", Sample.Noon.AddMinutes(-1), Stop);

        var found = (await Panel.Hosts.FindAsync(host.Id, Stop))!;
        Assert.Equal((Sample.Noon, null, host.Version), (found.AnsweredAt, found.LastError, found.Version));
    }

    [Fact]
    public async Task NoteFailure_Message_IsReadInTheReadersLanguage()
    {
        var host = Sample.Host((await Panel.AddCredentialAsync()).Id);
        await Panel.Hosts.AddAsync([host], TestPanel.Seeded, Stop);
        var reason = StoreMessages.ClusterNameTaken("blue");

        await Panel.Hosts.NoteFailureAsync(host.Id, reason, Sample.Noon, Stop);

        var stored = Assert.Single(await Panel.Hosts.ListAsync(Stop)).LastError!;
        Assert.Equal(reason.In(Translations.Chinese), stored.In(Translations.Chinese));
        Assert.NotEqual(stored.English, stored.In(Translations.Chinese));
    }

    [Fact]
    public async Task List_AfterEachKindOfChange_HasWhatIsStored()
    {
        var host = Sample.Host((await Panel.AddCredentialAsync()).Id);
        host.Facts = Sample.Facts();
        Func<Task>[] changes =
        [
            () => Panel.Hosts.AddAsync([host], TestPanel.Seeded, Stop),
            () => Panel.Hosts.NoteFailureAsync(host.Id, "off", Sample.Noon, Stop),
            () => Panel.Hosts.NoteAnswersAsync([host.Id], Sample.Noon, Stop),
            async () => (await Panel.Hosts.ListAsync(Stop))[0].Name = "not saved",
            () =>
            {
                host.Port = 2222;
                return Panel.Hosts.UpdateAsync(host, null, Stop);
            },
            () => Panel.Hosts.TryRenameAsync(host.Id, "renamed", TestPanel.Seeded, Stop),
        ];

        foreach (var change in changes)
        {
            await change();
            Assert.Equivalent(await Panel.Hosts.FindAsync(host.Id, Stop), Assert.Single(await Panel.Hosts.ListAsync(Stop)), strict: true);
        }

        await Panel.Hosts.DeleteAsync(host.Id, TestPanel.Seeded, Stop);
        Assert.Empty(await Panel.Hosts.ListAsync(Stop));
    }

    [Fact]
    public async Task List_Several_IsOrderedByNameIgnoringCase()
    {
        var credential = await Panel.AddCredentialAsync();
        await Panel.Hosts.AddAsync(
            [Sample.Host(credential.Id, "beta"), Sample.Host(credential.Id, "Alpha"), Sample.Host(credential.Id, "Gamma")],
            TestPanel.Seeded,
            Stop
        );

        var hosts = await Panel.Hosts.ListAsync(Stop);

        Assert.Equal(["Alpha", "beta", "Gamma"], hosts.Select(h => h.Name));
    }

    [Fact]
    public async Task Add_NameIsTaken_AddsNoneAndNamesIt()
    {
        var there = (await Panel.AddHostsAsync(1))[0];
        var good = Sample.Host(there.CredentialId);

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Hosts.AddAsync([good, Sample.Host(there.CredentialId, there.Name)], TestPanel.Seeded, Stop)
        );

        Assert.Equal($"A host named {there.Name} already exists.", conflict.Message);
        Assert.Null(await Panel.Hosts.FindAsync(good.Id, Stop));
    }

    [Fact]
    public async Task Add_SameNameTwiceInOneCall_NamesIt()
    {
        var credential = await Panel.AddCredentialAsync();

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Hosts.AddAsync([Sample.Host(credential.Id, "twin"), Sample.Host(credential.Id, "twin")], TestPanel.Seeded, Stop)
        );

        Assert.Contains("twin", conflict.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Add_AddressAndPortAreTaken_NamesThemAndTheirHost()
    {
        var there = (await Panel.AddHostsAsync(1))[0];
        var same = new Host
        {
            Name = "other",
            Address = there.Address,
            CredentialId = there.CredentialId,
        };

        var conflict = await Assert.ThrowsAsync<ConflictException>(() => Panel.Hosts.AddAsync([same], TestPanel.Seeded, Stop));

        Assert.Equal($"The address {there.Address} already belongs to host {there.Name}.", conflict.Message);
    }

    [Fact]
    public async Task Add_SameAddressWithAnotherPort_IsAnotherHost()
    {
        var there = (await Panel.AddHostsAsync(1))[0];

        await Panel.Hosts.AddAsync(
            [
                new Host
                {
                    Name = "other",
                    Address = there.Address,
                    Port = 2222,
                    CredentialId = there.CredentialId,
                },
            ],
            TestPanel.Seeded,
            Stop
        );

        Assert.Equal(2, (await Panel.Hosts.ListAsync(Stop)).Count);
    }

    [Fact]
    public async Task Add_UnknownCredential_IsAConflict() =>
        await Assert.ThrowsAsync<ConflictException>(() => Panel.Hosts.AddAsync([Sample.Host(Guid.NewGuid())], TestPanel.Seeded, Stop));

    [Fact]
    public async Task Update_OlderVersion_IsRefusedAndChangesNothing()
    {
        var host = (await Panel.AddHostsAsync(1))[0];
        var mine = (await Panel.Hosts.FindAsync(host.Id, Stop))!;
        var theirs = (await Panel.Hosts.FindAsync(host.Id, Stop))!;
        theirs.LastError = "theirs";
        await Panel.Hosts.UpdateAsync(theirs, TestPanel.Seeded, Stop);

        mine.LastError = "mine";
        var conflict = await Assert.ThrowsAsync<ConflictException>(() => Panel.Hosts.UpdateAsync(mine, TestPanel.Seeded, Stop));

        Assert.Contains(host.Name, conflict.Message, StringComparison.Ordinal);
        Assert.Equal(0, mine.Version);
        Assert.Equal("theirs", (await Panel.Hosts.FindAsync(host.Id, Stop))!.LastError);
    }

    [Fact]
    public async Task Update_Twice_IncrementsTheVersionInTheObjectToo()
    {
        var host = (await Panel.AddHostsAsync(1))[0];

        await Panel.Hosts.UpdateAsync(host, TestPanel.Seeded, Stop);
        await Panel.Hosts.UpdateAsync(host, TestPanel.Seeded, Stop);

        Assert.Equal(2, host.Version);
        Assert.Equal(2, (await Panel.Hosts.FindAsync(host.Id, Stop))!.Version);
    }

    [Fact]
    public async Task Update_NameIsTaken_NamesIt()
    {
        var hosts = await Panel.AddHostsAsync(2);
        hosts[0].Name = hosts[1].Name;

        var conflict = await Assert.ThrowsAsync<ConflictException>(() => Panel.Hosts.UpdateAsync(hosts[0], TestPanel.Seeded, Stop));

        Assert.Equal($"A host named {hosts[1].Name} already exists.", conflict.Message);
    }

    [Fact]
    public async Task Update_TextThatPostgresRejects_StoresReplacementCharacters()
    {
        var host = (await Panel.AddHostsAsync(1))[0];
        host.LastError = "nul \0, half \ud83d";

        await Panel.Hosts.UpdateAsync(host, TestPanel.Seeded, Stop);

        Assert.Equal("nul \ufffd, half \ufffd", (await Panel.Hosts.FindAsync(host.Id, Stop))!.LastError);
    }

    [Fact]
    public async Task Delete_FreeHost_IsDeleted()
    {
        var host = (await Panel.AddHostsAsync(1))[0];

        await Panel.Hosts.DeleteAsync(host.Id, TestPanel.Seeded, Stop);

        Assert.Empty(await Panel.Hosts.ListAsync(Stop));
    }

    [Fact]
    public async Task Delete_BastionOfAnotherHost_NamesThatHost()
    {
        var hosts = await Panel.AddHostsAsync(2);
        hosts[1].BastionId = hosts[0].Id;
        await Panel.Hosts.UpdateAsync(hosts[1], TestPanel.Seeded, Stop);

        var conflict = await Assert.ThrowsAsync<ConflictException>(() => Panel.Hosts.DeleteAsync(hosts[0].Id, TestPanel.Seeded, Stop));

        Assert.Equal($"This host is the bastion of {hosts[1].Name}: change their connection first.", conflict.Message);
    }

    [Fact]
    public async Task Delete_NodeOfACluster_NamesTheCluster()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Hosts.DeleteAsync(cluster.Spec.Members[0].HostId, TestPanel.Seeded, Stop)
        );

        Assert.Contains(cluster.Name, conflict.Message, StringComparison.Ordinal);
    }
}
