namespace ClusterPanel.Core;

/// <summary>An invalid field.</summary>
/// <param name="Field">Name of the field in camelCase, as the API and the forms name it.</param>
/// <param name="Message">A full sentence that says what is wrong and what to do.</param>
public sealed record FieldError(string Field, Message Message)
{
    /// <summary>
    /// True if it is about a host, and preflight reports it together with everything else that the host needs. It does not stop users who
    /// have not come that far.
    /// </summary>
    public bool IsInPreflight { get; init; }
}
