namespace ClusterPanel.Core.Steps;

/// <summary>A user's command for hosts.</summary>
/// <param name="Text">A POSIX shell script. The plan shows it, so it must not contain secrets.</param>
/// <param name="Minutes">How long it may run.</param>
public sealed record CommandOptions(string Text, int Minutes = 30)
{
    /// <summary>The maximum length of a command. The plan contains it once for each host.</summary>
    public const int MaxCharacters = 4000;

    /// <summary>The longest time limit, in minutes.</summary>
    public const int MaxMinutes = 720;
}
