using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>Validates the names in <see cref="ClusterChange.Accepted"/>.</summary>
internal static class AcceptedRisks
{
    private const int MaxNames = 1000;
    private const int MaxCharacters = 1000;

    /// <summary>
    /// The names for the plan, or null. A name that matches no risk is allowed, because a risk can disappear at any time.
    /// </summary>
    /// <exception cref="InvalidInputException">A name is impossible, or that of a whole check.</exception>
    public static IReadOnlyList<string>? Of(ClusterChange change)
    {
        var names = change.Accepted;
        if (names.Count > MaxNames || names.Any(n => n is not { Length: > 0 and <= MaxCharacters } || !InputText.IsPlain(n)))
        {
            throw new InvalidInputException("accept", ChangesMessages.AcceptedNamesInvalid(MaxNames));
        }

        if (UpgradeChecks.All.FirstOrDefault(c => names.Contains(c.Key)) is { } check)
        {
            throw new InvalidInputException("accept", ChangesMessages.CheckNotAcceptable(check.Key));
        }

        return names.Count == 0 ? null : [.. names.Distinct().Order(StringComparer.Ordinal)];
    }

    /// <exception cref="ConflictException">The user has not accepted all of these risks.</exception>
    public static void Require(IEnumerable<Risk> risks, ClusterChange change)
    {
        var open = risks.ExceptBy(change.Accepted, r => r.Name).ToList();
        if (open.Count > 0)
        {
            var named = Message.Join(" ", open.Select(r => EditMessages.Named(r.What, r.Name)));
            throw new ConflictException(RuntimeChangeMessages.RisksOpen(named)) { Risks = open };
        }
    }
}
