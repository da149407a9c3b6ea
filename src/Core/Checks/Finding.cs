using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Checks;

/// <summary>What a check has found, on a host or in a cluster.</summary>
/// <param name="Measured">The measured value: "3 CPUs", "0.2 s behind".</param>
public sealed record Finding(Check Check, Message Measured)
{
    /// <summary>Whether the check passed.</summary>
    public Verdict Verdict { get; init; }

    /// <summary>True if the deployment cannot start.</summary>
    public bool Blocks => Verdict == Verdict.Failed;

    /// <summary>False if the check was skipped. <see cref="Measured"/> says why.</summary>
    public bool IsChecked { get; init; } = true;

    /// <summary>The limit for the measured value: "2 CPUs". Null if there is none.</summary>
    public Message? Limit { get; init; }

    /// <summary>What to do about a warning or failure. If the check passed, what else is possible, or null.</summary>
    public Message? Fix { get; init; }

    /// <summary>What is affected: hosts, objects, flags. Can be empty.</summary>
    public IReadOnlyList<Message> Items { get; init; } = [];

    /// <summary>All causes of a failure that users can accept. Empty if they cannot accept it.</summary>
    public IReadOnlyList<Risk> Risks { get; init; } = [];

    /// <summary>What the panel can run on the host to fix it, the best way first. Empty if nothing is safe.</summary>
    public IReadOnlyList<HostFix> Commands { get; init; } = [];

    /// <summary>
    /// What findings with the same reason have in common, in any wording: the keys and arguments of <see cref="Fix"/>, unless a check
    /// sets it because they name the host.
    /// </summary>
    internal string? Cause
    {
        get => field ?? (Fix is null ? null : CauseOf(Fix));
        init;
    }

    /// <summary>This finding as a warning.</summary>
    public Finding Warns(Message fix) => this with { Verdict = Verdict.Warning, Fix = fix };

    /// <summary>This finding as a failure.</summary>
    public Finding Fails(Message fix) => this with { Verdict = Verdict.Failed, Fix = fix };

    /// <summary>This finding without the risks of these names. A failure becomes a warning with its last risk.</summary>
    public Finding Accepting(IReadOnlyList<string> names)
    {
        List<Risk> open = [.. Risks.Where(r => !names.Contains(r.Name))];
        return Risks.Count == 0 ? this : this with { Risks = open, Verdict = open.Count == 0 ? Verdict.Warning : Verdict };
    }

    /// <summary>This finding with the risks of several of the same check. It has none if one of them cannot be accepted.</summary>
    public Finding WithRisksOf(IReadOnlyList<Finding> same) =>
        this with
        {
            Risks = same.Any(f => f is { Blocks: true, Risks: [] }) ? [] : [.. same.SelectMany(f => f.Risks).DistinctBy(r => r.Name)],
        };

    internal Finding FailsOrWarns(bool fails, Message fix) => fails ? Fails(fix) : Warns(fix);

    internal Finding Affects(IEnumerable<Message> items) => this with { Items = [.. items] };

    internal Finding Affects(IEnumerable<string> names) => this with { Items = [.. names] };

    internal Finding Offers(IEnumerable<HostFix> commands) => this with { Commands = commands.ToArray() };

    /// <summary>The finding without secrets. Hosts control its texts.</summary>
    internal Finding Clean(Redactor redactor) =>
        Affects(Items.Select(redactor.Clean)) with
        {
            Measured = redactor.Clean(Measured),
            Fix = Fix is null ? null : redactor.Clean(Fix),
            Risks = [.. Risks.Select(r => new Risk(redactor.Clean(r.Name), redactor.Clean(r.What)))],
        };

    private static string CauseOf(Message fix) =>
        fix.Code is null ? $"{fix.English.Length}:{fix.English}" : $"{fix.Key}({string.Concat(fix.Arguments.Select(CauseOf))})";
}
