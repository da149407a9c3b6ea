using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Hosts;

/// <summary>Reads a host list row by row.</summary>
internal sealed partial class HostListReader
{
    private const int MaxTitleLines = 20;
    private const int MaxLinesOfRow = 20;

    // Of drawn tables and of a spreadsheet's empty rows.
    private static readonly SearchValues<char> Lines = SearchValues.Create(" \t,;|+-=_:");

    private readonly List<ListedHost> _hosts = [];
    private readonly List<FieldError> _errors = [];
    private readonly StringBuilder _rest = new();
    private readonly Dictionary<string, int> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, int> _endpoints = new(StringComparer.OrdinalIgnoreCase);
    private readonly string[] _original;
    private readonly string[] _lines;
    private readonly int[] _numbers;
    private readonly bool _hasAddresses;
    private readonly bool _isHostsFile;
    private readonly IReadOnlyList<Host> _inventory;
    private HostListHeader? _header;
    private NodeRole? _role;
    private string? _podSubnet;
    private string? _serviceSubnet;

    private HostListReader(string text, IReadOnlyList<Host> inventory)
    {
        _inventory = inventory;
        var lines = PastedText.Lines(text);
        var table = InstallerFile.Read(lines)?.Lines;
        _original = table is null
            ? DocumentText.Unfenced(lines, l => DocumentText.HasIPv4(l) || RoleOf(l) is not null)
            : [.. table.Select(l => l.Text)];
        _numbers = [.. table?.Select(l => l.Number) ?? Enumerable.Range(1, lines.Length)];
        PasswordKeys.RemoveContinuations(_original);
        _lines = [.. _original.Select(l => RangePattern().Replace(DocumentText.WithoutEmphasis(PastedText.Plain(l)), "-").Trim(' '))];
        _hasAddresses = _lines.Any(HasAddress);
        _isHostsFile = _lines.Any(l => LocalhostPattern().IsMatch(l));
    }

    /// <summary>The hosts of all valid rows, in their order.</summary>
    public IReadOnlyList<NewHost> Hosts => _hosts.ConvertAll(h => h.Host);

    /// <summary>The hosts of all valid rows with their roles, and the CIDRs.</summary>
    public ListedCluster Cluster => new(_hosts, _podSubnet, _serviceSubnet);

    /// <summary>True if the list has a header row, or was made of another installer's file.</summary>
    public bool IsTable => _header is not null;

    /// <summary>The list without passwords.</summary>
    public string Text => string.Join('\n', _original);

    /// <summary>The error of each refused row.</summary>
    public IReadOnlyList<FieldError> Errors => _errors;

    /// <summary>The refused rows, each below a comment with its error, and the header row.</summary>
    public string Rest => _rest.ToString();

    /// <summary>Reads the list, up to this number of errors. Hosts of the inventory are refused.</summary>
    /// <exception cref="InvalidInputException">The text is an invalid file of another installer.</exception>
    public static HostListReader Read(string text, IReadOnlyList<Host> inventory, int maximumErrors)
    {
        var reader = new HostListReader(text, inventory);
        var next = reader.TitleLines();
        reader.RemovePasswords(0, next);
        reader._role = reader._lines.Take(next).Select(RoleOf).LastOrDefault(r => r is not null);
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
        var header = _lines.Take(MaxTitleLines).ToList().FindIndex(l => FindHeader(l) is not null);
        return header > 0 && !_lines.Take(header).Any(l => HasAddress(PasswordKeys.Remove(l))) ? header : 0;
    }

    // Returns the line after the row.
    private int ReadRow(int first)
    {
        var (row, end) = (_lines[first], first + 1);
        if (RoleOf(row) is { } role)
        {
            _role = role;
            _rest.Append(_original[first]).Append('\n');
            return end;
        }

        if (IsEmpty(row) || (_isHostsFile && SystemPattern().IsMatch(row)))
        {
            RemovePasswords(first, end);
            return end;
        }

        if (FindHeader(row) is { } header)
        {
            _header = header;
            _rest.Append(_original[first]).Append('\n');
            return end;
        }

        while (end < _lines.Length && end - first < MaxLinesOfRow && Continues(row, _lines[end]))
        {
            row += $" {_lines[end++]}";
        }

        row = WithoutPasswords(row, first, end);
        if (IsEmpty(row))
        {
            return end;
        }

        if (!InputText.IsPlain(row.Replace('\t', ' ')))
        {
            Refuse(first, end, HostsMessages.LineInvalid(_numbers[first], HostsMessages.LineNotPlain));
            return end;
        }

        if (_hosts.Count == 0 && _errors.Count == 0 && _hasAddresses && IsTitle(row) && DocumentText.WithoutBullet(row) == row)
        {
            return end;
        }

        try
        {
            var item = DocumentText.WithoutBullet(row);
            if (ReadNetwork(item))
            {
                return end;
            }

            var entry = _header?.Read(row) ?? HostListEntry.Read(item, _isHostsFile);
            var hosts = entry.Hosts();
            if (_hosts.Count + hosts.Count > HostList.MaxHosts)
            {
                RemovePasswords(end, _lines.Length);
                Refuse(first, _lines.Length, HostsMessages.HostListTooLong(HostList.MaxHosts));
                return _lines.Length;
            }

            Add(hosts, entry.Role ?? _role, _numbers[first]);
        }
        catch (FormatException e)
        {
            Refuse(first, end, HostsMessages.LineInvalid(_numbers[first], e.Reason));
        }

        return end;
    }

    private bool ReadNetwork(string row)
    {
        if (NetworkPattern().Match(row) is not { Success: true } match)
        {
            return false;
        }

        var network = match.Groups["network"].Value;
        if (!Ipv4Networks.TryParse(network, out _))
        {
            throw new MalformedException(ImportMessages.CidrInvalid);
        }

        (_podSubnet, _serviceSubnet) = match.Groups["pod"].Success ? (network, _serviceSubnet) : (_podSubnet, network);
        return true;
    }

    // Lines that are not read may still be shown.
    private void RemovePasswords(int first, int end)
    {
        for (var i = first; i < end; i++)
        {
            WithoutPasswords(_lines[i], i, i + 1);
        }
    }

    private string WithoutPasswords(string row, int first, int end)
    {
        var kept = _header?.WithoutPasswords(row) ?? PasswordKeys.Remove(row);
        if (kept != row)
        {
            Array.Fill(_original, "", first, end - first);
            _original[first] = kept;
        }

        return kept;
    }

    // A heading such as "Masters:".
    private static NodeRole? RoleOf(string line) =>
        DocumentText.WithoutBullet(DocumentText.WithoutEmphasis(line)).Trim() is [.. var words, ':'] ? RoleWords.Read(words) : null;

    // A cell with a line break. If it contained an address, a quotation mark would be missing, and a host would be lost.
    private bool Continues(string row, string next) => _header?.IsOpen(row) == true && !HasAddress(QuotationPattern().Match(next).Value);

    // Adds all hosts of a row or none.
    private void Add(IReadOnlyList<NewHost> hosts, NodeRole? role, int line)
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

        _hosts.AddRange(hosts.Select(h => new ListedHost(h, role)));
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

    private static HostListHeader? FindHeader(string line) =>
        HasAddress(line) || PasswordKeys.Begins(line) ? null : HostListHeader.Find(line);

    private static bool IsSame(Host existing, NewHost host) =>
        existing.Name == host.Name || (existing.Address == host.Address && existing.Port == host.Port);

    private static string Endpoint(NewHost host) => string.Create(CultureInfo.InvariantCulture, $"{host.Address} {host.Port}");

    private static bool IsEmpty(string row) => !row.AsSpan().ContainsAnyExcept(Lines) || row.TrimStart().StartsWith('#');

    // "Production servers", or "Masters:". A single word such as "gateway" may be a host whose address is missing.
    private static bool IsTitle(string row) =>
        !row.Any(char.IsAsciiDigit)
        && (row.EndsWith(':') || row.Any(c => !char.IsAscii(c)) || (char.IsAsciiLetterUpper(row[0]) && row.AsSpan().ContainsAny(" \t,;|")));

    [GeneratedRegex(@"^(?:(?<pod>pod)|service|svc) ?cidr: *(?<network>\S*)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex NetworkPattern();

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
