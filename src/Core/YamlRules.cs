using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Core;

/// <summary>Checks YAML before nodes are made of it. YamlDotNet does not limit aliases, and its errors quote values.</summary>
internal sealed class YamlRules(string text, Scanner scanner)
{
    private readonly Parser _parser = new(scanner);
    private readonly bool[] _hasTab = [.. text.Split('\n').Select(l => l.TrimStart(' ') is ['\t', ..] && l.Trim() is [not '#', ..])];
    private readonly Dictionary<AnchorName, (int Size, int Height)?> _anchors = [];
    private int _line = 1;
    private int _copied;

    /// <exception cref="YamlInputException">The text is invalid or exceeds a limit.</exception>
    public static void Check(string text) => new YamlRules(text, new Scanner(new StringReader(text))).Documents();

    private void Documents()
    {
        try
        {
            _parser.Consume<StreamStart>();
            while (!_parser.Accept<StreamEnd>(out _))
            {
                _anchors.Clear();
                _parser.Consume<DocumentStart>();
                Node(0);
                _parser.Consume<DocumentEnd>();
            }
        }
        catch (Exception e) when (e is YamlException or InvalidOperationException or ArgumentException or EndOfStreamException)
        {
            // Some of the scanner's errors have no position.
            var last = (int)scanner.CurrentPosition.Line;
            var first = e is YamlException { End.Index: > 0 } yaml ? (int)yaml.Start.Line : last;
            for (var line = first; line <= last; line++)
            {
                RefuseTab(line);
            }

            throw new YamlInputException(first, YamlMessages.Invalid);
        }
    }

    // Size and height are those with all aliases written out.
    private (int Size, int Height) Node(int depth)
    {
        _line = (int)_parser.Current!.Start.Line;
        if (_parser.TryConsume<AnchorAlias>(out var alias))
        {
            var copy = _anchors.GetValueOrDefault(alias.Value) ?? throw Refusal(YamlMessages.AnchorMissing);
            RefuseDepth(depth + copy.Height);
            _copied += copy.Size;
            return _copied <= YamlInput.MaxLength ? copy : throw Refusal(YamlMessages.AliasesTooLarge(YamlInput.MaxLength));
        }

        // A node cannot contain itself. If it contains another with the same anchor, that one counts from then on.
        var start = _parser.Consume<NodeEvent>();
        _anchors[start.Anchor] = null;
        var node = start is Scalar scalar ? (scalar.Value.Length + 1, 0) : Children(start, depth + 1);
        _anchors[start.Anchor] ??= node;
        return node;
    }

    private (int Size, int Height) Children(NodeEvent start, int depth)
    {
        RefuseDepth(depth);
        var (size, height, keys) = (1, 0, new Dictionary<string, int>());
        while (_parser.Current is not (MappingEnd or SequenceEnd))
        {
            _line = (int)_parser.Current!.Start.Line;
            if (start is MappingStart { Style: MappingStyle.Block } or SequenceStart { Style: SequenceStyle.Block })
            {
                RefuseTab(_line);
            }

            if (start is MappingStart)
            {
                var key = (_parser.Current as Scalar)?.Value ?? throw Refusal(YamlMessages.KeyNotText);
                size += keys.TryAdd(key, _line) ? Node(depth).Size : throw Refusal(YamlMessages.KeyRepeated(keys[key]));
            }

            var child = Node(depth);
            (size, height) = (size + child.Size, Math.Max(height, child.Height));
        }

        _parser.MoveNext();
        return (size, height + 1);
    }

    private void RefuseDepth(int depth)
    {
        if (depth > YamlInput.MaxDepth)
        {
            throw Refusal(YamlMessages.TooDeep(YamlInput.MaxDepth));
        }
    }

    private void RefuseTab(int line)
    {
        if (_hasTab.ElementAtOrDefault(line - 1))
        {
            throw new YamlInputException(line, YamlMessages.Tab);
        }
    }

    private YamlInputException Refusal(Message reason) => new(_line, reason);
}
