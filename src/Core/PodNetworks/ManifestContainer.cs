namespace ClusterPanel.Core.PodNetworks;

/// <summary>
/// A container in a manifest, with its environment variables. Finds the container by its name, which can be in any line of it. Parses only
/// values on one line, as in the manifests of pod networks. Other values stay unchanged and count as unknown.
/// </summary>
internal sealed class ManifestContainer
{
    private const string NodeAddressName = "NODE_IP";

    private readonly ManifestLines _lines;

    // The lines below "env:". If there are none, _begin is after _end.
    private readonly int _begin;
    private readonly int _end;

    private bool HasEnvironment { get; }

    // The indentation of each variable.
    private readonly string _indent;

    private ManifestContainer(ManifestLines lines, int first, int last, int column)
    {
        (_lines, First, Last) = (lines, first, last);
        (_begin, _end) = Environment(column);
        var entry = Enumerable.Range(_begin, _end - _begin + 1).FirstOrDefault(i => lines[i].AsSpan().TrimStart() is ['-', ..], -1);
        HasEnvironment = entry >= 0;
        _indent = HasEnvironment ? new string(' ', lines.Indent(entry)) : "";
    }

    /// <summary>A reference to the node's own address, for containers with <see cref="AddNodeAddress"/>.</summary>
    public static string NodeAddress => $"$({NodeAddressName})";

    public int First { get; }

    public int Last { get; }

    /// <summary>
    /// All containers with this name that have environment variables. Other objects, such as volumes, can have the same name.
    /// </summary>
    public static IEnumerable<ManifestContainer> Find(ManifestLines lines, string name)
    {
        for (var i = 0; i < lines.Count; i++)
        {
            if (NameOf(lines[i]) == name && ItemAround(lines, i) is { HasEnvironment: true } container)
            {
                yield return container;
            }
        }
    }

    /// <summary>True if the environment has this variable, in any notation.</summary>
    public bool Has(string name) =>
        Enumerable
            .Range(_begin, _end - _begin + 1)
            .Any(i => !_lines.IsEmpty(i) && _lines[i].Split(' ', ',', '{', '}', '"', '\'', '\r').Contains(name));

    /// <summary>The value of a variable, or null if it is missing or cannot be parsed.</summary>
    public string? Value(string name) => ValueLine(name) is >= 0 and var line ? ManifestValue.Of(_lines[line]) : null;

    /// <summary>Sets a variable. Changes its line, enables it if it is commented out, or adds it at the top.</summary>
    public void Set(string name, string value)
    {
        var commentedOut = Enumerable
            .Range(_begin, _end - _begin)
            .FirstOrDefault(i => NameOf(WithoutHash(_lines[i])) == name && ManifestValue.Is(WithoutHash(_lines[i + 1])), -1);
        if (ValueLine(name) is >= 0 and var line)
        {
            _lines.Change(line, ManifestValue.Replace(_lines[line], value));
        }
        else if (!Has(name) && commentedOut >= 0)
        {
            _lines.Change(commentedOut, WithoutHash(_lines[commentedOut]));
            _lines.Change(commentedOut + 1, ManifestValue.Replace(WithoutHash(_lines[commentedOut + 1]), value));
        }
        else if (!Has(name))
        {
            _lines.InsertBefore(_begin, $"{_indent}- name: {name}", $"{_indent}  value: \"{value}\"");
        }
    }

    /// <summary>Adds a variable with the address of the node. It comes first, so that all others can refer to it.</summary>
    public void AddNodeAddress()
    {
        if (!Has(NodeAddressName))
        {
            _lines.InsertBefore(
                _begin,
                $"{_indent}- name: {NodeAddressName}",
                $"{_indent}  valueFrom: {{fieldRef: {{fieldPath: status.hostIP}}}}"
            );
        }
    }

    /// <summary>Mounts a volume. False if something is already mounted there, or the container has no list of mounts.</summary>
    public bool TryMount(string volume, string path)
    {
        var own = Enumerable.Range(First, Last - First + 1).Where(i => !_lines.IsEmpty(i)).ToList();
        var mounts = own.SkipWhile(i => _lines[i].Trim() != "volumeMounts:").Skip(1).ToList();
        if (
            mounts is not [var first, ..]
            || _lines[first].TrimStart() is not ['-', ..]
            || mounts.Any(i => _lines[i].Contains(path, StringComparison.Ordinal))
        )
        {
            return false;
        }

        _lines.InsertBefore(first, $"{new string(' ', _lines.Indent(first))}- {{name: {volume}, mountPath: {path}}}");
        return true;
    }

    // A line "name: X", which can start a list item.
    private static string? NameOf(string line)
    {
        var text = line.AsSpan().Trim();
        text = text.StartsWith("- ", StringComparison.Ordinal) ? text[2..].TrimStart() : text;
        return text.StartsWith("name: ", StringComparison.Ordinal) ? text["name: ".Length..].Trim().Trim('"').Trim('\'').ToString() : null;
    }

    // "# - name: X" without the hash and the following blank, which is how Kubernetes' manifests comment out lines.
    private static string WithoutHash(string line) =>
        line.AsSpan().TrimStart() is ['#', ' ', ..] && line.IndexOf('#', StringComparison.Ordinal) is var hash
            ? line.Remove(hash, 2)
            : line;

    private static ManifestContainer? ItemAround(ManifestLines lines, int name)
    {
        var column = lines[name].IndexOf("name: ", StringComparison.Ordinal);
        var first = name;
        while (first >= 0 && (lines.IsEmpty(first) || lines.Indent(first) >= column))
        {
            first--;
        }

        if (first < 0 || column < 2 || lines.Indent(first) != column - 2 || lines[first][column - 2] != '-')
        {
            return null;
        }

        var last = name;
        while (last + 1 < lines.Count && (lines.IsEmpty(last + 1) || lines.Indent(last + 1) >= column))
        {
            last++;
        }

        return new ManifestContainer(lines, first, last, column);
    }

    private (int Begin, int End) Environment(int column)
    {
        var key = First;
        while (
            key <= Last
            && !(
                _lines[key].Length > column
                && _lines[key].AsSpan(column).TrimEnd().SequenceEqual("env:")
                && (key == First || _lines.Indent(key) == column)
            )
        )
        {
            key++;
        }

        var end = key;
        while (
            end < Last
            && (
                _lines.IsEmpty(end + 1)
                || _lines.Indent(end + 1) > column
                || (_lines.Indent(end + 1) == column && _lines[end + 1][column] == '-')
            )
        )
        {
            end++;
        }

        return end > key ? (key + 1, end) : (Last + 1, Last);
    }

    private int ValueLine(string name)
    {
        for (var i = _begin; i < _end; i++)
        {
            if (!_lines.IsEmpty(i) && NameOf(_lines[i]) == name && ManifestValue.Is(_lines[i + 1]))
            {
                return i + 1;
            }
        }

        return -1;
    }
}
