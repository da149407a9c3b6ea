using ClusterPanel.Core;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Accounts in memory, among them the administrator maria.</summary>
public sealed class FakeAccountStore : IAccountStore
{
    public List<UserAccount> All { get; } = [new("1", "maria", Role.Administrator, false, false)];

    public List<AuditEntry> Entries { get; } = [];

    public Task<IReadOnlyList<UserAccount>> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<UserAccount>>([.. All]);

    public Task AddAsync(string name, string password, Role role, AuditEntry entry, CancellationToken cancellationToken)
    {
        if (password.Length < 12)
        {
            throw new InvalidInputException("password", "Passwords must be at least 12 characters.");
        }

        All.Add(new(name, name, role, false, false));
        Entries.Add(entry);
        return Task.CompletedTask;
    }

    public Task ChangeAsync(string id, Role? role, bool? blocked, AuditEntry entry, CancellationToken cancellationToken)
    {
        var index = All.FindIndex(a => a.Id == id);
        var changed = All[index] with { Role = role ?? All[index].Role, Blocked = blocked ?? All[index].Blocked };
        return All.Select(a => a.Id == id ? changed : a).Any(a => a is { Role: Role.Administrator, Blocked: false })
            ? Task.FromResult(All[index] = changed)
            : throw new ConflictException("This is the last administrator: make another one first.");
    }

    public Task SetPasswordAsync(string id, string password, bool revokeTokens, AuditEntry entry, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task SignOutEverywhereAsync(string id, AuditEntry entry, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task DeleteAsync(string id, AuditEntry entry, CancellationToken cancellationToken) => throw new NotSupportedException();
}
