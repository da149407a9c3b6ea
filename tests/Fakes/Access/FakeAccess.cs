using ClusterPanel.Core;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A caller with the role that the test sets.</summary>
public sealed class FakeAccess(Role role = Role.Administrator, string name = "olga") : IAccess
{
    public Role Role { get; set; } = role;

    /// <summary>Name of the caller's token. Null for a browser.</summary>
    public string? ApiToken { get; set; }

    /// <summary>True if no user is signed in any longer.</summary>
    public bool Refuse { get; set; }

    /// <summary>True if the user must enter the password again and has not.</summary>
    public bool NoPassword { get; set; }

    /// <summary>Checks of the role wait for it. Every call of a service begins with one.</summary>
    public Task Hold { get; set; } = Task.CompletedTask;

    /// <summary>The token of the last check.</summary>
    public CancellationToken LastToken { get; private set; }

    public async Task<Actor> RequireAsync(Role role, CancellationToken cancellationToken)
    {
        LastToken = cancellationToken;
        await Hold.WaitAsync(cancellationToken);
        return Role >= role && !Refuse
            ? new Actor("1", name, Role, "10.0.0.99", ApiToken)
            : throw new AccessDeniedException(true, $"This requires the role {role}.");
    }

    public Task ConfirmAsync(Actor actor, Message act, CancellationToken cancellationToken) =>
        NoPassword ? throw new AccessDeniedException(true, $"{act} requires your password again.") : Task.CompletedTask;
}
