using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Tests.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Secrets;

/// <summary>The files on the disk reveal no secret without the key file.</summary>
public sealed class AtRestTests(SqliteDatabases databases) : DatabaseTests(databases)
{
    private const string Canary = "Kanarienvogel-4711";

    [Fact]
    public async Task Files_SecretsAreStored_ContainNoneOfThem()
    {
        var credential = Sample.Credential();
        var secrets = new CredentialSecrets
        {
            Password = Canary,
            PrivateKey = Canary,
            Passphrase = Canary,
            SudoPassword = Canary,
        };
        await Panel.Credentials.AddAsync(credential, secrets, TestPanel.Seeded, Stop);
        await Panel.Get<IChannelStore>().SaveAsync(new("ops", ChannelKind.Webhook), new(Canary, Canary, Canary), TestPanel.Seeded, Stop);
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);

        Assert.Empty(FilesWith(Canary));
        Assert.Empty(FilesWith("client-key-data"));

        // Verifies the search itself: it finds a text that is not secret, in the database or its journal.
        Assert.NotEmpty(FilesWith(cluster.Name));
    }

    private IEnumerable<string> FilesWith(string text) =>
        Directory
            .GetFiles(Settings.DataDirectory)
            .Where(file =>
            {
                using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
                var content = new byte[stream.Length];
                stream.ReadExactly(content);
                return Traces.Has(content, text);
            });
}
