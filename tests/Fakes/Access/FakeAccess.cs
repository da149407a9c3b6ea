using ClusterPanel.Core;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A caller with the role that the test sets.</summary>
public sealed class FakeAccess(Role role = Role.Administrator, string name = "olga") : IAccess
{
    public Role Role { get; set; } = role;

    /// <summary>True if no user is signed in any longer.</summary>
    public bool Refuse { get; set; }

    /// <summary>True if the user must enter the password again and has not.</summary>
    public bool NoPassword { get; set; }

    public Task<Actor> RequireAsync(Role role, CancellationToken cancellationToken) =>
        Role >= role && !Refuse
            ? Task.FromResult(new Actor("1", name, Role, "10.0.0.99", null))
            : throw new AccessDeniedException(true, $"This requires the role {role}.");

    public Task ConfirmAsync(Actor actor, Message act, CancellationToken cancellationToken) =>
        NoPassword ? throw new AccessDeniedException(true, $"{act} requires your password again.") : Task.CompletedTask;
}
