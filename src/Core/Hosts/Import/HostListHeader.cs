using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>The header row of a host list. It says which columns contain name, address, port, user and role.</summary>
internal sealed partial class HostListHeader
{
    private const int LongestTitle = 40;

    // Commands such as kubectl separate columns by several blanks, and a cell may contain single ones.
    private readonly bool _isAligned;
    private readonly bool _hasBlanks;
    private readonly string _separator;
    private readonly int _columns;
    private readonly int _name;
    private readonly int _address;
    private readonly int _port;
    private readonly int _user;
    private readonly int _role;
    private readonly HashSet<int> _passwords;

    private HostListHeader(string row)
    {
        var separator = "\t;,|".FirstOrDefault(c => row.Contains(c));
        _hasBlanks = separator == default;
        _isAligned = _hasBlanks && row.Contains("  ", StringComparison.Ordinal);
        _separator =
            !_hasBlanks ? $"{separator}"
            : _isAligned ? "\t"
            : " ";
        var titles = Cells(row, out _).ConvertAll(Letters);
        _columns = titles.Count;
        _port = titles.FindIndex(t => PortPattern().IsMatch(t));
        _user = titles.FindIndex(t => UserPattern().IsMatch(t));
        _role = titles.FindIndex(t => t is "role" or "roles" or "noderole" or "角色");
        _passwords = [.. Enumerable.Range(0, _columns).Where(i => PasswordKeys.IsTitle(titles[i]))];
        var names = Enumerable.Range(0, _columns).Where(i => NamePattern().IsMatch(titles[i])).ToList();
        var addresses = Enumerable.Range(0, _columns).Where(i => AddressPattern().IsMatch(titles[i])).ToList();
        if (addresses.Count == 0 && (names.Count > 1 || _port >= 0 || _user >= 0))
        {
            // "Name, Host", or "Host, User".
            addresses = names[^Math.Min(1, names.Count)..];
            names = names[..^addresses.Count];
        }

        _name = names.FirstOrDefault(-1);
        _address = addresses.OrderBy(i => PublicPattern().IsMatch(titles[i])).FirstOrDefault(-1);
    }

    /// <summary>The header row in this line, or null.</summary>
    public static HostListHeader? Find(string line) => new HostListHeader(line) is { _address: >= 0 } header ? header : null;

    /// <summary>True if the row ends inside quotation marks: the cell may contain a line break.</summary>
    public bool IsOpen(string row)
    {
        Cells(row, out var isOpen);
        return isOpen;
    }

    /// <summary>Reads a row of the table.</summary>
    /// <returns>Null if the line does not have these columns. Then somebody has typed it below the table.</returns>
    /// <exception cref="FormatException">The row has no address, or a quotation mark is not closed.</exception>
    public HostListEntry? Read(string row)
    {
        var cells = Cells(row, out var isOpen);
        if (isOpen)
        {
            throw new MalformedException(HostsMessages.LineQuotationOpen);
        }

        if (!Fits(cells))
        {
            return null;
        }

        // A comment after the last cell. Elsewhere, # may belong to the text.
        cells[^1] = cells[^1].Split('#')[0].TrimEnd();
        return new HostListEntry(
            Cell(cells, _name),
            Cell(cells, _address) ?? throw new MalformedException(HostsMessages.LineIncomplete),
            Cell(cells, _port),
            Cell(cells, _user),
            RoleWords.Read(Cell(cells, _role))
        );
    }

    /// <summary>The row without its passwords. The other cells stay in their columns.</summary>
    public string WithoutPasswords(string row)
    {
        var cells = Cells(row, out var isOpen);
        var gap = _isAligned ? "  " : _separator;
        if (!Fits(cells))
        {
            // In a table with blanks, a password that has some too makes additional cells.
            var words = row.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            var hasPassword = _hasBlanks && _passwords.Count > 0 && words.Length >= _columns;
            return PasswordKeys.Remove(
                hasPassword
                    ? string.Join(gap, [.. words[.._passwords.Min()], "-", .. words.TakeLast(_columns - 1 - _passwords.Max())])
                    : row
            );
        }

        if (cells[0] != "" && PasswordKeys.Remove(cells[0] + " ") == "" && !DocumentText.HasIPv4(row))
        {
            return "";
        }

        var kept = cells.Select((c, i) => _passwords.Contains(Math.Min(i, _columns - 1)) ? "" : PasswordKeys.Remove(c)).ToList();
        return kept.SequenceEqual(cells) ? row : string.Join(gap, kept.Select(Quoted)) + (isOpen ? $"{gap}\"" : "");
    }

    private string Quoted(string cell) =>
        cell == "" ? "-"
        : cell.AsSpan().ContainsAny(_separator[0], '"') ? $"\"{cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
        : cell;

    private bool Fits(List<string> cells) => cells.Count > 1 && (!_hasBlanks || cells.Count == _columns) && !HasCommentedAddress(cells[0]);

    // "web1 10.0.0.11 # left, 2nd rack": only the comment has the separator.
    private static bool HasCommentedAddress(string cell) => cell.Split('#') is [var text, _, ..] && HostListReader.HasAddress(text);

    private static string? Cell(List<string> cells, int column) =>
        column >= 0 && column < cells.Count && cells[column] is not ("" or "-") ? cells[column] : null;

    private static string Letters(string title) =>
        title.Length > LongestTitle ? "" : new string([.. title.Where(char.IsLetterOrDigit)]).ToLowerInvariant();

    private List<string> Cells(string row, out bool isOpen)
    {
        var cells = HostListCells.Split(_isAligned ? GapPattern().Replace(row.Trim(), "\t") : row, _separator, out isOpen);
        return _hasBlanks ? cells.FindAll(c => c.Length > 0) : cells;
    }

    [GeneratedRegex("  +", RegexOptions.CultureInvariant)]
    private static partial Regex GapPattern();

    [GeneratedRegex(
        "^(?:host|server|node|machine|vm|instance|主机|服务器|节点|机器)?(?:name|host|server|node|machine|vm|instance|fqdn|名|名称|主机|服务器|节点|机器)$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex NamePattern();

    [GeneratedRegex(
        "^(?:ssh|primary|private|internal|public|external|host|server|node|machine|vm|management|主机|服务器|节点|机器|内网|外网|管理)?"
            + "(?:ips?|ipv4|addr|address|ip(?:v4)?addr(?:ess)?|地址|ip地址)$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex AddressPattern();

    [GeneratedRegex("^(?:public|external|外网)", RegexOptions.CultureInvariant)]
    private static partial Regex PublicPattern();

    [GeneratedRegex("^(?:ssh)?(?:port|端口|端口号)$", RegexOptions.CultureInvariant)]
    private static partial Regex PortPattern();

    [GeneratedRegex("^(?:ssh|login|登录)?(?:user|username|login|account|用户|用户名|账号|帐号|账户)$", RegexOptions.CultureInvariant)]
    private static partial Regex UserPattern();
}
