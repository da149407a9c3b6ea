using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>A change of a file with its plan, for the cluster as it is now.</summary>
/// <param name="Preview">Null for a schedule, and if there is no plan before <paramref name="Risks"/> are accepted.</param>
/// <param name="Preflight">The passed checks of its joining hosts, or null.</param>
/// <param name="Risks">What has yet to be accepted.</param>
internal sealed record PlannedChange(FileChange Of, PlanPreview? Preview, PreflightReport? Preflight, IReadOnlyList<Risk> Risks)
{
    /// <summary>True if the plan changes settings that the file does not: edits by hand, which it keeps.</summary>
    public bool ExceedsSettings => Preview is not null && Preview.Plan.Difference != Of.SettingsDifference;

    /// <summary>The warnings that its user must have seen: preflight's, and addresses that hosts claim.</summary>
    public IEnumerable<HostWarning> Warnings =>
        (Preview?.ClaimedAddresses ?? [])
            .Select(w => new HostWarning(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(w.English)), 0, 8), w.English))
            .Concat(Preflight?.HostWarnings ?? []);

    /// <summary>What its user has not accepted, or null.</summary>
    public Message? Unaccepted(ApplyRequest request) =>
        Risks.Count > 0 ? Message.Join(" ", Risks.Select(r => ApplyMessages.RiskOpen(r.Name, r.What)))
        : NewWarnings(request) is [_, ..] warnings ? Message.Join("\n", warnings.Select(w => ApplyMessages.WarningOpen(w.What)))
        : null;

    /// <summary>
    /// The warnings that the user has not seen. A measured warning, such as one about a disk, can come and go between two checks.
    /// </summary>
    public List<Risk> NewWarnings(ApplyRequest request) =>
        [.. Warnings.ExceptBy(request.AcceptedWarnings, w => w.Code).Select(w => new Risk(w.Code, Shown(w.Sentence)))];

    private Message Shown(string sentence) => (Preview?.ClaimedAddresses ?? []).FirstOrDefault(w => w.English == sentence) ?? sentence;
}
