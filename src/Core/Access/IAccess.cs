namespace ClusterPanel.Core.Access;

/// <summary>Identifies the caller. Every service method that people or programs can call starts with <see cref="RequireAsync"/>.</summary>
public interface IAccess
{
    /// <summary>Reads the caller's current role from the database.</summary>
    /// <param name="role">The minimum role.</param>
    /// <exception cref="AccessDeniedException">Nobody is signed in, or the caller lacks the role.</exception>
    Task<Actor> RequireAsync(Role role, CancellationToken cancellationToken);

    /// <summary>
    /// Requests the caller's password again if it was not entered recently. Actions that somebody else could do in an open browser need
    /// this: changing accounts, creating tokens, approving a changed host key, downloading a kubeconfig, taking hosts over, recovering
    /// etcd, resetting a cluster. Calls with a token pass.
    /// </summary>
    /// <param name="actor">The caller, from <see cref="RequireAsync"/>.</param>
    /// <param name="act">The action, as the beginning of a sentence: "Resetting a cluster".</param>
    /// <exception cref="AccessDeniedException">The password was not entered.</exception>
    Task ConfirmAsync(Actor actor, Message act, CancellationToken cancellationToken);
}
