using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Endpoints;

namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>Sorts the hosts that match the filters, divides them into pages, and remembers which are selected.</summary>
public sealed partial class HostView
{
    /// <summary>Hosts on a page. A browser needs a few milliseconds for each row.</summary>
    public const int PageSize = 20;

    private readonly HashSet<Guid> _selected = [];
    private int _first;

    public HostColumn SortedBy { get; private set; } = HostColumn.Name;

    public bool Descending { get; private set; }

    /// <summary>All hosts that match the filters, in order.</summary>
    public IReadOnlyList<HostRow> Matching { get; private set; } = [];

    /// <summary>The hosts of the current page.</summary>
    public IReadOnlyList<HostRow> Shown => [.. Matching.Skip(_first).Take(PageSize)];

    /// <summary>The selected hosts that match the filters, so that an action never includes a hidden one.</summary>
    public IReadOnlyList<Host> Selected => [.. Matching.Select(r => r.Host).Where(h => _selected.Contains(h.Id))];

    public bool HasPrevious => _first > 0;

    public bool HasNext => _first + PageSize < Matching.Count;

    /// <summary>"1–20 of 300".</summary>
    public string Range => T("{0}–{1} of {2}", _first + 1, Math.Min(_first + PageSize, Matching.Count), Matching.Count);

    public void Show(IReadOnlyList<HostRow> rows, HostFilter filter)
    {
        Matching = Sorted(rows.Where(filter.Matches));
        _first = Math.Min(_first, Math.Max(0, Matching.Count - 1) / PageSize * PageSize);
    }

    /// <summary>Sorts by a column. If the hosts are already sorted by it, reverses their order.</summary>
    public void Sort(HostColumn column)
    {
        (Descending, SortedBy, _first) = (column == SortedBy && !Descending, column, 0);
        Matching = Sorted(Matching);
    }

    public void Turn(int pages) => _first += pages * PageSize;

    public void Select(Host host, bool selected)
    {
        if (selected)
        {
            _selected.Add(host.Id);
        }
        else
        {
            _selected.Remove(host.Id);
        }
    }

    /// <summary>Selects all hosts that match the filters, also those on other pages, or none.</summary>
    public void SelectAll(bool selected)
    {
        _selected.Clear();
        if (selected)
        {
            _selected.UnionWith(Matching.Select(r => r.Host.Id));
        }
    }

    // Rows without a value are last in both directions.
    private IReadOnlyList<HostRow> Sorted(IEnumerable<HostRow> rows)
    {
        var filled = rows.Select(r => (Row: r, Key: Key(r))).OrderBy(r => r.Key.Length == 0);
        return
        [
            .. (
                Descending
                    ? filled.ThenByDescending(r => r.Key, StringComparer.OrdinalIgnoreCase)
                    : filled.ThenBy(r => r.Key, StringComparer.OrdinalIgnoreCase)
            )
                .ThenBy(
                    r => SortedBy == HostColumn.Name ? "" : Padded(Controls.Show.Host(r.Row.Host.Name)),
                    StringComparer.OrdinalIgnoreCase
                )
                .Select(r => r.Row),
        ];
    }

    private string Key(HostRow row) =>
        Padded(
            SortedBy switch
            {
                HostColumn.Name => Controls.Show.Host(row.Host.Name),
                HostColumn.Endpoint => row.Host.Endpoint,
                HostColumn.User => row.User,
                HostColumn.State => ((int)row.Host.Condition).ToString(CultureInfo.InvariantCulture),
                HostColumn.LastSeen => row.Host.AnsweredAt?.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture),
                HostColumn.OperatingSystem => row.Host.Facts?.OperatingSystem,
                HostColumn.Architecture => row.Host.Facts?.Architecture,
                HostColumn.Cpus => row.Host.Facts?.Cpus.ToString(CultureInfo.InvariantCulture),
                HostColumn.Memory => row.Host.Facts?.MemoryMiB.ToString(CultureInfo.InvariantCulture),
                HostColumn.Cluster => row.Cluster?.Name,
                HostColumn.LastError => row.Host.LastError?.ToString(),
                _ => throw new InvalidOperationException($"Unknown column {SortedBy}."),
            }
        );

    // Puts web2 before web10, and 10.0.0.9 before 10.0.0.10.
    private static string Padded(string? text) => NumberPattern().Replace(text ?? "", number => number.Value.PadLeft(12, '0'));

    [GeneratedRegex("[0-9]+", RegexOptions.CultureInvariant)]
    private static partial Regex NumberPattern();
}
