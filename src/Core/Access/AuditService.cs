namespace ClusterPanel.Core.Access;

/// <summary>The audit log, for administrators. Each read is an entry too.</summary>
public sealed class AuditService(IAccess access, IAuditStore store)
{
    /// <summary>The maximum number of entries in one response.</summary>
    public const int MaxAtOnce = 500;

    private const int MaxSearchLength = 200;

    /// <summary>Returns entries, newest first, and adds an entry for this read.</summary>
    /// <exception cref="InvalidInputException">A part of the query is invalid.</exception>
    /// <exception cref="AccessDeniedException">The caller is not an administrator.</exception>
    public async Task<IReadOnlyList<AuditEntry>> ReadAsync(AuditQuery query, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        InvalidInputException.ThrowIfAny(Check(query));
        await store.AddAsync(actor.Did("audit.read", AccessMessages.AuditedEntries(query)), cancellationToken);
        return await store.ReadAsync(query, cancellationToken);
    }

    private static List<FieldError> Check(AuditQuery query)
    {
        var errors = new List<FieldError>();
        if (query.Take is < 1 or > MaxAtOnce)
        {
            errors.Add(new("take", AccessMessages.AuditCountInvalid(MaxAtOnce)));
        }

        if (query.Before is < 1)
        {
            errors.Add(new("before", AccessMessages.AuditNumberInvalid));
        }

        if (query.Since >= query.Until)
        {
            errors.Add(new("until", AccessMessages.AuditPeriodEmpty));
        }

        // The entry for this read contains the text.
        if (query.Search is { } search && (search.Length > MaxSearchLength || !InputText.IsPlain(search)))
        {
            errors.Add(new("search", AccessMessages.AuditSearchInvalid(MaxSearchLength)));
        }

        return errors;
    }
}
