using System.Globalization;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Refused requests that are not stored yet. Those of one kind and one caller become one entry with their number.</summary>
internal sealed class RefusedRequests(TimeProvider time)
{
    // Clients can invent names and addresses. Beyond this limit, requests are counted without them.
    private const int MaxKinds = 200;
    private const string Various = "(various)";
    private readonly Dictionary<(string User, string? Token, string? From, string Action, string Result), Counted> _counted = [];

    public void Add(AuditEntry entry)
    {
        lock (_counted)
        {
            var key = (entry.User, entry.Token, entry.From, entry.Action, entry.Result);
            if (!_counted.ContainsKey(key) && _counted.Count >= MaxKinds)
            {
                key = (Various, null, null, entry.Action, AuditEntry.Denied);
            }

            _counted[key] = _counted.TryGetValue(key, out var previous)
                ? previous with
                {
                    Others = previous.Others || previous.Target != entry.Target,
                    Times = previous.Times + 1,
                }
                : new Counted(time.GetUtcNow(), entry.Target, false, 1);
        }
    }

    /// <summary>Removes and returns the counted requests, oldest first.</summary>
    public IReadOnlyList<AuditEntry> Take()
    {
        lock (_counted)
        {
            List<AuditEntry> entries =
            [
                .. _counted
                    .OrderBy(c => c.Value.At)
                    .Select(c => new AuditEntry
                    {
                        At = c.Value.At,
                        User = c.Key.User,
                        Token = c.Key.Token,
                        From = c.Key.From,
                        Action = c.Key.Action,
                        Target = c.Value.Others ? $"{c.Value.Target} and others" : c.Value.Target,
                        Result =
                            c.Value.Times == 1
                                ? c.Key.Result
                                : string.Create(CultureInfo.InvariantCulture, $"{c.Key.Result} ({c.Value.Times} times)"),
                    }),
            ];
            _counted.Clear();
            return entries;
        }
    }

    private sealed record Counted(DateTimeOffset At, string Target, bool Others, long Times);
}
