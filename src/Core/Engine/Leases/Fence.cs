using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// The host's part of "one writer for each cluster": the start of every script that changes a host. A database cannot stop a command that
/// was already sent. The host therefore compares the sender's token with the highest one it has seen, under a lock with flock.
/// </summary>
/// <param name="Panel">ID of the panel's database.</param>
/// <param name="Cluster">ID of the cluster that the host belongs to.</param>
/// <param name="Token">Fencing token of the lease.</param>
/// <param name="Owner">The lease holder, for messages: one word of letters, digits and <c>/:.@[]_-</c>.</param>
public sealed partial record Fence(Guid Panel, Guid Cluster, long Token, string Owner) : IScriptFence
{
    /// <summary>Exit code: the host has seen a higher token. Nothing was changed.</summary>
    public const int Outdated = 75;

    /// <summary>Exit code: another command holds the host's lock. Nothing was changed.</summary>
    public const int Busy = 76;

    /// <summary>Exit code: the host belongs to another panel or cluster. Nothing was changed.</summary>
    public const int Foreign = 77;

    /// <summary>How long a script waits for the host's lock.</summary>
    public static readonly TimeSpan LockWait = TimeSpan.FromSeconds(40);

    /// <summary>Adds the fence to a script. File descriptor 9 holds the lock until the script's shell ends.</summary>
    public string Guard(string script) => $"{Head}\n{TakeLock}\n{Compare}\n{Write}\n{script}";

    /// <summary>
    /// Adds a fence to a script that takes over a host from another panel or cluster. The script runs before the new mark replaces the old
    /// one. Compares no tokens, because those of different panels are unrelated.
    /// </summary>
    public string TakeOver(string script) => $"{Head}\n{TakeLock}\n{script}\n{Write}";

    /// <summary>
    /// True if the mark is this cluster's. A mark contains panel and cluster, separated by a blank, and possibly the last writer.
    /// </summary>
    public bool IsOurs(string mark) => $"{mark} ".StartsWith($"{Panel} {Cluster} ", StringComparison.Ordinal);

    /// <summary>
    /// Adds only the comparison of the tokens to a script, without the lock. For scripts that stop the command that holds the lock, and
    /// change nothing else.
    /// </summary>
    public string Check(string script) => $"{Head}\n{Compare}\n{script}";

    /// <summary>The error for a host that has seen a higher token, although this lease is the newest in the database.</summary>
    /// <param name="message">The host's message.</param>
    public Message Disputed(string message) =>
        EngineMessages.HostSawHigherToken(SeenToken().Match(message) is { Success: true } seen ? seen.Groups[1].Value : null, Token);

    [GeneratedRegex(@"\btoken ([0-9]{1,19})\b", RegexOptions.CultureInvariant)]
    private static partial Regex SeenToken();

    private static string Head { get; } = ShellScript.Text("fence-head", ("WITHOUT_PROXY", ShellText.WithoutProxy));

    private static string TakeLock => ShellScript.Text("take-lock", ("SECONDS", (int)LockWait.TotalSeconds), ("BUSY", Busy));

    private string Write => ShellScript.Text("write-fence", ("PANEL", Panel), ("CLUSTER", Cluster), ("TOKEN", Token), ("OWNER", Owner));

    private string Compare =>
        ShellScript.Text(
            "compare-fence",
            ("PANEL", Panel),
            ("CLUSTER", Cluster),
            ("FOREIGN", Foreign),
            ("TOKEN", Token),
            ("OUTDATED", Outdated)
        );
}
