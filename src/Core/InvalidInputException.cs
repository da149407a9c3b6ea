namespace ClusterPanel.Core;

/// <summary>The user's input is invalid. <see cref="Errors"/> contains every invalid field.</summary>
public sealed class InvalidInputException : Exception, IExplained
{
    /// <summary>Creates the exception for several fields.</summary>
    /// <param name="errors">At least one.</param>
    public InvalidInputException(IReadOnlyList<FieldError> errors)
        : base(string.Join(" ", errors.Select(e => e.Message.English))) => Errors = errors;

    /// <summary>Creates the exception for one field.</summary>
    public InvalidInputException(string field, Message message)
        : this([new FieldError(field, message)]) { }

    /// <summary>The invalid fields, at least one.</summary>
    public IReadOnlyList<FieldError> Errors { get; }

    /// <inheritdoc/>
    public Message Reason => Core.Message.Join(" ", Errors.Select(e => e.Message));

    /// <summary>Throws if the list is not empty.</summary>
    public static void ThrowIfAny(IReadOnlyList<FieldError> errors)
    {
        if (errors.Count > 0)
        {
            throw new InvalidInputException(errors);
        }
    }
}
