using System.Collections.Concurrent;
using System.Security.Cryptography;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Clusters in memory.</summary>
public sealed class FakeClusterStore : IClusterStore
{
    private readonly Lock _gate = new();
    private int _kubeconfigsOpened;

    public List<Cluster> Clusters { get; } = [];

    public ConcurrentDictionary<Guid, AdminKubeconfig> Kubeconfigs { get; } = new();

    /// <summary>How often a kubeconfig was decrypted and verified.</summary>
    public int KubeconfigsOpened => Volatile.Read(ref _kubeconfigsOpened);

    /// <summary>Records of hosts, by host and machine.</summary>
    public ConcurrentDictionary<(Guid Host, string Machine), byte[]> Records { get; } = new();

    /// <summary>The content of the settings' secrets, by their IDs.</summary>
    public ConcurrentDictionary<string, byte[]> Secrets { get; } = new();

    public Task AddAsync(Cluster cluster, AdminKubeconfig kubeconfig, AuditEntry entry, CancellationToken cancellationToken)
    {
        Add(cluster);
        return SaveKubeconfigAsync(cluster.Id, kubeconfig, cancellationToken);
    }

    public Task<byte[]> FingerprintAsync(byte[] content, CancellationToken cancellationToken) => Task.FromResult(SHA256.HashData(content));

    public Task<byte[]?> OpenSecretAsync(Guid id, string secretId, CancellationToken cancellationToken) =>
        Task.FromResult(Secrets.GetValueOrDefault(secretId));

    public void Add(Cluster cluster)
    {
        lock (_gate)
        {
            Clusters.Add(cluster);
        }
    }

    public Task<IReadOnlyList<Cluster>> ListAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<Cluster>>([.. Clusters.OrderBy(c => c.Name, StringComparer.Ordinal)]);
        }
    }

    public async Task<IReadOnlyDictionary<Guid, int>> ListVersionsAsync(CancellationToken cancellationToken) =>
        (await ListAsync(cancellationToken)).ToDictionary(c => c.Id, c => c.Version);

    public Task<Cluster?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult(Clusters.FirstOrDefault(c => c.Id == id));
        }
    }

    public Task<AdminKubeconfig?> OpenKubeconfigAsync(Guid id, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _kubeconfigsOpened);
        return Task.FromResult(Kubeconfigs.GetValueOrDefault(id));
    }

    public Task<string?> FindKubeconfigVersionAsync(Guid id, CancellationToken cancellationToken) =>
        Task.FromResult(Kubeconfigs.GetValueOrDefault(id)?.Client.Certificate);

    public Task SaveKubeconfigAsync(Guid id, AdminKubeconfig kubeconfig, CancellationToken cancellationToken)
    {
        Kubeconfigs[id] = kubeconfig;
        return Task.CompletedTask;
    }

    public Task DropKubeconfigAsync(Guid id, CancellationToken cancellationToken)
    {
        Kubeconfigs.TryRemove(id, out _);
        return Task.CompletedTask;
    }

    public Task SaveHostRecordAsync(Guid id, Guid hostId, string machine, ReadOnlyMemory<byte> record, CancellationToken cancellationToken)
    {
        Records[(hostId, machine)] = record.ToArray();
        return Task.CompletedTask;
    }

    public Task DropHostRecordAsync(Guid id, Guid hostId, CancellationToken cancellationToken)
    {
        foreach (var key in Records.Keys.Where(k => k.Host == hostId))
        {
            Records.TryRemove(key, out _);
        }

        return Task.CompletedTask;
    }

    public Task<byte[]?> OpenHostRecordAsync(Guid id, Guid hostId, string machine, CancellationToken cancellationToken) =>
        Task.FromResult(Records.GetValueOrDefault((hostId, machine)));

    public Task<bool> IsRecordedAsync(Guid id, Guid hostId, CancellationToken cancellationToken) =>
        Task.FromResult(Records.Keys.Any(k => k.Host == hostId));

    public async Task GiveUpHostAsync(Guid id, Guid hostId, AuditEntry entry, CancellationToken cancellationToken) =>
        (await FindAsync(id, cancellationToken))!.GiveUp(hostId);

    public async Task SetDailyTestAsync(Guid id, bool enabled, AuditEntry entry, CancellationToken cancellationToken) =>
        (await FindAsync(id, cancellationToken))!.SkipsDailyTest = !enabled;

    public Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            Clusters.RemoveAll(c => c.Id == id);
        }

        return Task.CompletedTask;
    }
}
