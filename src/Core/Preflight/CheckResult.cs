using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>The result of a check on a host.</summary>
/// <param name="Verdict">Whether the check passed.</param>
/// <param name="Measured">The measured value: "3 CPUs", "0.2 s behind".</param>
/// <param name="Fix">What to do about a warning or failure. If the check passed, what else is possible, or null.</param>
public sealed record CheckResult(Verdict Verdict, Message Measured, Message? Fix = null)
{
    /// <summary>
    /// What hosts with the same issue have in common, if <see cref="Fix"/> names hosts. Otherwise null, and the fix itself is compared.
    /// </summary>
    public Message? SharedFix { get; init; }

    /// <summary>
    /// What the panel can run on the host to fix it, the best way first. Empty if nothing is safe, or could be undone.
    /// </summary>
    public IReadOnlyList<HostFix> Commands { get; init; } = [];

    /// <summary>False if the check does not apply to the host or could not run. <see cref="Measured"/> says which.</summary>
    public bool IsChecked { get; init; } = true;

    /// <summary>The limit for the measured value: "2 CPUs". Null if there is none.</summary>
    public Message? Limit { get; init; }
}
