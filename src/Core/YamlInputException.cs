namespace ClusterPanel.Core;

/// <summary>YAML cannot be read. The reason quotes nothing of it, because it may contain passwords.</summary>
public sealed class YamlInputException(int line, Message reason) : FormatException(reason.English), IExplained
{
    /// <summary>The line, counted from 1. The reason does not repeat it.</summary>
    public int Line => line;

    /// <inheritdoc/>
    public Message Reason => reason;
}
