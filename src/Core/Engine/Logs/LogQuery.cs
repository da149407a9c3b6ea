using System.Text;

namespace ClusterPanel.Core.Engine;

/// <summary>Selects lines of a deployment's log.</summary>
/// <param name="After">Return only lines with a higher number.</param>
/// <param name="Take">The maximum number of lines.</param>
public sealed record LogQuery(long After, int Take)
{
    /// <summary>The maximum number of lines in one response.</summary>
    public const int MaxLines = 5000;

    private const int MaxTextLength = 200;

    /// <summary>
    /// Return only lines with a lower number, and the last of them if there are more than <see cref="Take"/>. Null returns the first lines.
    /// </summary>
    public long? Before { get; init; }

    /// <summary>Name of a host. Null returns the lines of all hosts.</summary>
    public string? Host { get; init; }

    /// <summary>Key of a stage. Null returns the lines of all stages.</summary>
    public string? Stage { get; init; }

    /// <summary>Text that the lines contain, ignoring case. Null returns all lines.</summary>
    public string? Search { get; init; }

    /// <summary>True if the search also covers the Chinese texts. Names and numbers in those are in the English ones too.</summary>
    public bool SearchesChinese => !Ascii.IsValid(Search);

    /// <summary>The invalid fields of the query.</summary>
    public IReadOnlyList<FieldError> Check()
    {
        var errors = new List<FieldError>();
        if (After < 0)
        {
            errors.Add(new("after", EngineMessages.LogStartInvalid));
        }

        if (Take is < 1 or > MaxLines)
        {
            errors.Add(new("take", EngineMessages.LogLengthInvalid(MaxLines)));
        }

        foreach (var (field, text) in new[] { ("host", Host), ("stage", Stage), ("search", Search) })
        {
            if (text is not null && (text.Length > MaxTextLength || !InputText.IsPlain(text)))
            {
                errors.Add(new(field, EngineMessages.LogFilterInvalid(MaxTextLength)));
            }
        }

        return errors;
    }
}
