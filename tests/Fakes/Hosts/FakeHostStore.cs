using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>The inventory in memory. Receives and returns copies, like a database.</summary>
public sealed class FakeHostStore(params IEnumerable<Host> hosts) : IHostStore
{
    private readonly Lock _gate = new();

    /// <summary>The stored hosts. A test sees changes in the hosts it started with, and may change them.</summary>
    public List<Host> Hosts { get; } = [.. hosts];

    /// <summary>The clusters that hold hosts, by the host's ID.</summary>
    public Dictionary<Guid, string> ClusterNames { get; } = [];

    /// <summary>What updates wrote to the audit log.</summary>
    public List<AuditEntry> Entries { get; } = [];

    public Task<IReadOnlyList<Host>> ListAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<Host>>([.. Hosts.OrderBy(h => h.Name, StringComparer.Ordinal).Select(Copy)]);
        }
    }

    public Task<Host?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult(Hosts.FirstOrDefault(h => h.Id == id) is { } host ? Copy(host) : null);
        }
    }

    public Task<IReadOnlyDictionary<Guid, string>> ListClusterNamesAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<Guid, string>>(ClusterNames);

    public Task AddAsync(IReadOnlyCollection<Host> hosts, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (hosts.FirstOrDefault(n => Hosts.Any(h => h.Name == n.Name)) is { } taken)
            {
                throw new ConflictException($"A host named {taken.Name} already exists.");
            }

            Hosts.AddRange(hosts.Select(Copy));
        }

        return Task.CompletedTask;
    }

    public Task UpdateAsync(Host host, AuditEntry? entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var stored = Hosts.Single(h => h.Id == host.Id);
            if (stored.Version != host.Version)
            {
                throw new ConflictException($"Somebody changed {host.Name} meanwhile.");
            }

            host.Version++;
            Set(stored, host);
            if (entry is not null)
            {
                Entries.Add(entry);
            }
        }

        return Task.CompletedTask;
    }

    public Task<bool> TryRenameAsync(Guid id, string name, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var isFree = Hosts.TrueForAll(h => h.Name != name);
            if (isFree)
            {
                Hosts.Single(h => h.Id == id).Rename(name);
                Entries.Add(entry);
            }

            return Task.FromResult(isFree);
        }
    }

    public Task NoteAnswersAsync(IReadOnlyCollection<Guid> ids, DateTimeOffset at, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            Hosts.FindAll(h => ids.Contains(h.Id) && !(h.AnsweredAt > at)).ForEach(h => (h.AnsweredAt, h.LastError) = (at, null));
        }

        return Task.CompletedTask;
    }

    public Task NoteFailureAsync(Guid id, Message reason, DateTimeOffset at, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            Hosts.FindAll(h => h.Id == id && !(h.AnsweredAt > at)).ForEach(h => h.LastError = reason);
        }

        return Task.CompletedTask;
    }

    public Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            Hosts.RemoveAll(h => h.Id == id);
        }

        return Task.CompletedTask;
    }

    private static Host Copy(Host host)
    {
        var copy = new Host
        {
            Id = host.Id,
            Name = host.Name,
            Address = host.Address,
            CredentialId = host.CredentialId,
        };
        Set(copy, host);
        return copy;
    }

    private static void Set(Host host, Host values)
    {
        (host.Name, host.Address, host.Port, host.User, host.CredentialId) = (
            values.Name,
            values.Address,
            values.Port,
            values.User,
            values.CredentialId
        );
        (host.TrustedKey, host.SeenKey, host.Facts, host.FactsAt) = (values.TrustedKey, values.SeenKey, values.Facts, values.FactsAt);
        (host.BastionId, host.Labels) = (values.BastionId, values.Labels);
        (host.AnsweredAt, host.LastError, host.Version) = (values.AnsweredAt, values.LastError, values.Version);
    }
}
