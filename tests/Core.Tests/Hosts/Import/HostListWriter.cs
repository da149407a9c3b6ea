using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>Writes random hosts as people do, every list and every line in another form. The same seed gives the same list.</summary>
internal sealed class HostListWriter(int seed)
{
    private static readonly string[] Stems = ["web", "db-", "node", "rack1.n", "K8S-worker"];
    private static readonly string?[] Users = [null, null, "root", "admin", "ops_2"];
    private static readonly string[] Separators =
    [
        " ",
        "   ",
        "\t",
        ",",
        ", ",
        ";",
        " | ",
        " - ",
        "\u00a0",
        "\u3000",
        "\uff0c",
        "\uff1b",
        "\u3001",
    ];
    private static readonly string[] Empty = ["", "   ", "# web1 10.0.0.1", ";;;", "\t\t", "-----"];
    private static readonly string[] TableTitles = ["Production cluster, 3 March 2024", "servers", "\u670d\u52a1\u5668\u5217\u8868"];

    // The possible titles of each column.
    private static readonly string[][] Columns =
    [
        ["Name", "hostname", "VM name", "\u4e3b\u673a\u540d"],
        ["IP", "IP address", "ip_addr", "Private IP", "IP\u5730\u5740"],
        ["Port", "SSH port", "\u7aef\u53e3"],
        ["User", "user name", "Login", "\u7528\u6237\u540d"],
        ["Comment", "OS", "\u5907\u6ce8"],
    ];

    private readonly Random _random = new(seed);
    private readonly List<NewHost> _hosts = [];
    private int _row;
    private int _number;

    /// <summary>The text of the list, and its hosts.</summary>
    public (string Text, IReadOnlyList<NewHost> Hosts) Write()
    {
        var lines = new List<string>();
        switch (_random.Next(4))
        {
            case 0:
                lines.Add(Pick("Production servers", "\u751f\u4ea7\u73af\u5883", "Masters:"));
                AddLines(lines, Separators);
                break;
            case 1:
                AddLines(lines, Separators);
                AddTable(lines);
                break;
            case 2:
                lines.Add(Pick(TableTitles));
                AddTable(lines);
                AddLines(lines, [" "]);
                break;
            default:
                AddTable(lines);
                break;
        }

        if (_hosts.Count == 0)
        {
            lines.Add(Line([" "]));
        }

        var isChinese = OneIn(3);
        var text = new StringBuilder();
        foreach (var line in lines)
        {
            // A byte order mark may also be where files were joined.
            text.Append(OneIn(20) ? "\ufeff" : "").Append(isChinese ? FullWidth(line) : line).Append(Pick("\n", "\r\n", "\r"));
        }

        return (text.ToString(), _hosts);
    }

    private void AddLines(List<string> lines, string[] separators)
    {
        for (var i = _random.Next(1, 12); i > 0; i--)
        {
            lines.Add(OneIn(8) ? Pick(Empty) : Line(separators) + (OneIn(5) ? " # left, 2nd rack" : ""));
        }
    }

    private string Line(string[] separators)
    {
        var (name, address, port, user) = NextRow();
        var separator = Pick(separators);
        List<string> words = [name, address];
        if (char.IsAsciiDigit(address[^1]) && !name.Contains('[') && OneIn(5))
        {
            // "web1:10.0.0.11" and "web1: 10.0.0.11"
            words = [char.IsAsciiDigit(address[0]) ? $"{name}:{address}" : $"{name}: {address}"];
        }
        else if (char.IsAsciiDigit(address[0]) && OneIn(2))
        {
            words.Reverse();
        }

        words.AddRange(new[] { port, user }.OfType<string>().OrderBy(_ => _random.Next()));
        return string.Join(separator, words);
    }

    private void AddTable(List<string> lines)
    {
        // The last one aligns columns, as kubectl does.
        var separator = Pick("\t", ",", ";", "|", "   ");
        var isAligned = separator == "   ";
        int[] order = [.. Enumerable.Range(0, Columns.Length).OrderBy(_ => _random.Next())];
        lines.Add(string.Join(separator, order.Select(c => Pick(Columns[c]))));
        for (var i = _random.Next(1, 12); i > 0; i--)
        {
            if (OneIn(8))
            {
                lines.Add(Pick(Empty));
                continue;
            }

            var (name, address, port, user) = NextRow();
            var comment =
                isAligned ? "Debian 13"
                : order[0] != 4 && OneIn(4) ? "\"Dell\nR740, \"\"old\"\"\""
                : Pick("", "rack #4", $"\"left{separator} 2nd\"");
            string?[] cells = [name, address, port, user, comment];
            lines.Add(string.Join(separator, order.Select(c => c == 4 ? comment : Cell(cells[c], isAligned))));
        }
    }

    private string Cell(string? text, bool isAligned) =>
        isAligned ? text ?? "-"
        : text is null ? Pick("", "-")
        : OneIn(4) ? $"\"{text}\""
        : text;

    // One host, or a range of them. Port and user may be in the address.
    private (string Name, string Address, string? Port, string? User) NextRow()
    {
        var (stem, user, port) = (Pick(Stems), Pick(Users), OneIn(2) ? 22 : _random.Next(1, 65536));
        var (row, first, count) = (++_row, _random.Next(1, 200), OneIn(4) ? _random.Next(2, 6) : 1);
        var network = $"10.{row / 200}.{row % 200}.";
        var (from, to) = (_number + 1, _number += count);
        var address =
            count > 1 ? Range(network, first, first + count - 1)
            : OneIn(6) ? $"fd00::{row:x}"
            : OneIn(6) ? $"h{row}.example.org"
            : $"{network}{first}";
        for (var i = 0; i < count; i++)
        {
            _hosts.Add(new NewHost($"{stem}{from + i:D2}", count > 1 ? $"{network}{first + i}" : address, port, user));
        }

        var name = count > 1 && OneIn(2) ? $"{stem}[{from:D2}{Pick("-", ":")}{to:D2}]" : $"{stem}{from:D2}";
        string? ownPort = null;
        if (port != 22 && OneIn(2))
        {
            ownPort = $"{port}";
        }
        else if (port != 22 || OneIn(4))
        {
            address = address.Contains("::", StringComparison.Ordinal) ? $"[{address}]:{port}" : $"{address}:{port}";
        }

        return user is not null && OneIn(3) ? (name, $"{user}@{address}", ownPort, null) : (name, address, ownPort, user);
    }

    private string Range(string network, int first, int last) =>
        _random.Next(4) switch
        {
            0 => $"{network}{first}-{last}",
            1 => $"{network}{first}-{network}{last}",
            2 => $"{network}{first}\u2013{network}{last}",
            _ => $"{network}[{first}-{last}]",
        };

    // As Chinese input methods write it.
    private string FullWidth(string line) =>
        string.Concat(
            line.Select(c =>
                !OneIn(3) ? c
                : c == ' ' ? '\u3000'
                : c == '.' ? '\u3002'
                : c == '"' ? '\u201d'
                : c is > ' ' and < '~' ? (char)(c + 0xfee0)
                : c
            )
        );

    private bool OneIn(int count) => _random.Next(count) == 0;

    private T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];
}
