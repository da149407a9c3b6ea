namespace ClusterPanel.Web.Commands;

/// <summary>Ends a command for clusters with a reason and an exit code.</summary>
internal sealed class CommandException(string message, int exitCode = CommandException.Refused) : Exception(message)
{
    public const int Failed = 1;
    public const int Refused = 2;
    public const int AwaitsApproval = 3;
    public const int Interrupted = 130;

    public int ExitCode => exitCode;

    /// <summary>The code of the panel's refusal, or null.</summary>
    public string? Code { get; init; }

    /// <summary>What the user can accept, so that the panel takes the request.</summary>
    public IReadOnlyList<Api.Contracts.RiskAnswer> Risks { get; init; } = [];

    /// <summary>The fields of a request that the panel has refused.</summary>
    public IReadOnlyList<string> Fields { get; init; } = [];

    /// <summary>True if the panel is not there, as during its restart.</summary>
    public bool IsAway { get; init; }
}
