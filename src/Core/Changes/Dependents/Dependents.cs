namespace ClusterPanel.Core.Changes;

/// <summary>What speaks against the removal of a package or a target. Both sentences name the dependents.</summary>
/// <param name="Refusal">What a running cluster or a build would lose, or null. Nobody can overrule it.</param>
/// <param name="Loss">What backups would lose, or null. A user can accept it.</param>
public sealed record Dependents(Message? Refusal, Message? Loss)
{
    /// <summary>Nothing depends on it.</summary>
    public static Dependents None { get; } = new(null, null);

    /// <param name="force">True if the user has accepted the <see cref="Loss"/>.</param>
    /// <exception cref="ConflictException">The removal is refused.</exception>
    internal void ThrowIfAny(bool force)
    {
        if (Refusal is not null)
        {
            throw new ConflictException(Refusal);
        }

        if (Loss is not null && !force)
        {
            throw new ConflictException(Loss + " " + DependentsMessages.Force);
        }
    }
}
