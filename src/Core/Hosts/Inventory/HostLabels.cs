namespace ClusterPanel.Core.Hosts;

/// <summary>Labels by which people group hosts, such as <c>rack1</c>. <see cref="Host.Labels"/> contains them as a text.</summary>
public static class HostLabels
{
    private const int MaxLength = 32;
    private const int MaxCount = 20;
    private const string Separator = ", ";

    /// <summary>The labels in a text.</summary>
    public static IReadOnlyList<string> Read(string text) =>
        text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>Adds and removes labels. Capitals make no difference.</summary>
    /// <param name="labels">The labels of a host.</param>
    /// <param name="add">Typed labels, separated by commas, or null.</param>
    /// <param name="remove">The same for those to remove.</param>
    /// <returns>The new labels, in alphabetical order.</returns>
    /// <exception cref="InvalidInputException">Field "add" has an invalid label, or the host would have too many.</exception>
    internal static string Change(string labels, string? add, string? remove)
    {
        var added = Read(add ?? "");
        if (added.FirstOrDefault(l => !InputText.IsName(l, MaxLength)) is { } wrong)
        {
            throw new InvalidInputException("add", HostsMessages.LabelInvalid(wrong, MaxLength));
        }

        var changed = Read(labels)
            .Concat(added)
            .Except(Read(remove ?? ""), StringComparer.OrdinalIgnoreCase)
            .Order(StringComparer.OrdinalIgnoreCase)
            .ToList();
        return changed.Count <= MaxCount
            ? string.Join(Separator, changed)
            : throw new InvalidInputException("add", HostsMessages.TooManyLabels(MaxCount));
    }
}
