using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>Reads a host list row by row.</summary>
internal sealed partial class HostListReader
{
    private const int MaximumTitleLines = 20;
    private const int MaximumLinesOfRow = 20;

    // Of drawn tables and of a spreadsheet's empty rows.
    private static readonly SearchValues<char> Lines = SearchValues.Create(" \t,;|+-=_");

    private readonly List<NewHost> _hosts = [];
    private readonly List<FieldError> _errors = [];
    private readonly StringBuilder _rest = new();
    private readonly Dictionary<string, int> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, int> _endpoints = new(StringComparer.OrdinalIgnoreCase);
    private readonly string[] _original;
    private readonly string[] _lines;
    private readonly bool _hasAddresses;
    private readonly bool _isHostsFile;
    private readonly IReadOnlyList<Host> _inventory;
    private HostListHeader? _header;

    private HostListReader(string text, IReadOnlyList<Host> inventory)
    {
        _inventory = inventory;
        _original = PastedText.Lines(text);
        _lines = [.. _original.Select(l => RangePattern().Replace(PastedText.Plain(l), "-").Trim(' '))];
        _hasAddresses = _lines.Any(HasAddress);
        _isHostsFile = _lines.Any(l => LocalhostPattern().IsMatch(l));
    }

    /// <summary>The hosts of all valid rows, in their order.</summary>
    public IReadOnlyList<NewHost> Hosts => _hosts;

    /// <summary>The error of each refused row.</summary>
    public IReadOnlyList<FieldError> Errors => _errors;

    /// <summary>The refused rows, each below a comment with its error, and the header row.</summary>
    public string Rest => _rest.ToString();

    /// <summary>Reads the list, up to this number of errors. Hosts of the inventory are refused.</summary>
    public static HostListReader Read(string text, IReadOnlyList<Host> inventory, int maximumErrors)
    {
        var reader = new HostListReader(text, inventory);
        var next = reader.TitleLines();
        while (next < reader._lines.Length && reader._errors.Count < maximumErrors)
        {
            next = reader.ReadRow(next);
        }

        return reader;
    }

    /// <summary>True if the text contains an IP address or a DNS name.</summary>
    public static bool HasAddress(string text) => AddressPattern().IsMatch(text);

    // What is above the first header row is the table's title, unless it has hosts.
    private int TitleLines()
    {
        var header = _lines.Take(MaximumTitleLines).ToList().FindIndex(l => FindHeader(l) is not null);
        return header > 0 && !_lines.Take(header).Any(HasAddress) ? header : 0;
    }

    // Returns the line after the row.
    private int ReadRow(int first)
    {
        var (row, end) = (_lines[first], first + 1);
        if (IsEmpty(row) || (_isHostsFile && SystemPattern().IsMatch(row)))
        {
            return end;
        }

        if (FindHeader(row) is { } header)
        {
            _header = header;
            _rest.Append(_original[first]).Append('\n');
            return end;
        }

        while (end < _lines.Length && end - first < MaximumLinesOfRow && Continues(row, _lines[end]))
        {
            row += $" {_lines[end++]}";
        }

        if (!InputText.IsPlain(row.Replace('\t', ' ')))
        {
            Refuse(first, end, HostsMessages.LineInvalid(first + 1, HostsMessages.LineNotPlain));
            return end;
        }

        if (_hosts.Count == 0 && _errors.Count == 0 && _hasAddresses && IsTitle(row))
        {
            return end;
        }

        try
        {
            var hosts = (_header?.Read(row) ?? HostListEntry.Read(row, _isHostsFile)).Hosts();
            if (_hosts.Count + hosts.Count > HostList.MaximumHosts)
            {
                Refuse(first, _lines.Length, HostsMessages.HostListTooLong(HostList.MaximumHosts));
                return _lines.Length;
            }

            Add(hosts, first + 1);
        }
        catch (FormatException e)
        {
            Refuse(first, end, HostsMessages.LineInvalid(first + 1, e.Reason));
        }

        return end;
    }

    // A cell with a line break. If it contained an address, a quotation mark would be missing, and a host would be lost.
    private bool Continues(string row, string next) => _header?.IsOpen(row) == true && !HasAddress(QuotationPattern().Match(next).Value);

    // Adds all hosts of a row or none.
    private void Add(IReadOnlyList<NewHost> hosts, int line)
    {
        for (var i = 0; i < hosts.Count; i++)
        {
            var host = hosts[i];
            var problem =
                _names.TryGetValue(host.Name, out var first) ? HostsMessages.NameRepeated(host, first)
                : _endpoints.TryGetValue(Endpoint(host), out first) ? HostsMessages.AddressRepeated(host, first)
                : _inventory.FirstOrDefault(h => IsSame(h, host)) is { } existing ? HostsMessages.HostExists(existing)
                : null;
            if (problem is not null)
            {
                foreach (var added in hosts.Take(i))
                {
                    _names.Remove(added.Name);
                    _endpoints.Remove(Endpoint(added));
                }

                throw new MalformedException(problem);
            }

            _names[host.Name] = line;
            _endpoints[Endpoint(host)] = line;
        }

        _hosts.AddRange(hosts);
    }

    private void Refuse(int first, int end, Message message)
    {
        _errors.Add(new("list", message));
        _rest.Append("# ").Append(message).Append('\n');
        foreach (var line in _original[first..end])
        {
            _rest.Append(line).Append('\n');
        }
    }

    private static HostListHeader? FindHeader(string line) => HasAddress(line) ? null : HostListHeader.Find(line);

    private static bool IsSame(Host existing, NewHost host) =>
        existing.Name == host.Name || (existing.Address == host.Address && existing.Port == host.Port);

    private static string Endpoint(NewHost host) => string.Create(CultureInfo.InvariantCulture, $"{host.Address} {host.Port}");

    private static bool IsEmpty(string row) => !row.AsSpan().ContainsAnyExcept(Lines) || row.TrimStart().StartsWith('#');

    // "Production servers", or "Masters:". A single word such as "gateway" may be a host whose address is missing.
    private static bool IsTitle(string row) =>
        !row.Any(char.IsAsciiDigit)
        && (row.EndsWith(':') || row.Any(c => !char.IsAscii(c)) || (char.IsAsciiLetterUpper(row[0]) && row.AsSpan().ContainsAny(" \t,;|")));

    // A range with blanks: "10.0.0.11 - 10.0.0.13".
    [GeneratedRegex(@"(?<=\.[0-9]{1,3}) *- *(?=[0-9]{1,3}\.[0-9]{1,3}\.)", RegexOptions.CultureInvariant)]
    private static partial Regex RangePattern();

    [GeneratedRegex(
        @"[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}\.[0-9\[]|::|(?:[0-9A-Fa-f]{1,4}:){3}|[A-Za-z0-9]\.[A-Za-z]",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex AddressPattern();

    // The text up to the quotation mark that ends the cell. Two of them stand for one in the text.
    [GeneratedRegex("^(?:[^\"]|\"\")*", RegexOptions.CultureInvariant)]
    private static partial Regex QuotationPattern();

    [GeneratedRegex(@"^(?:127\.0\.0\.1|::1)[ \t].*\blocalhost\b", RegexOptions.CultureInvariant)]
    private static partial Regex LocalhostPattern();

    // Lines of /etc/hosts that name no other host.
    [GeneratedRegex(@"^(?:127\.|255\.255\.255\.255|::1[ \t]|f[ef][0-9a-f]{2}::)", RegexOptions.CultureInvariant)]
    private static partial Regex SystemPattern();
}
