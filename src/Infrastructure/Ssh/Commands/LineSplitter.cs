using System.Buffers;
using System.Text;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Splits output into lines. It splits bytes before it decodes them, because a packet may end in the middle of a character.
/// </summary>
internal sealed class LineSplitter(Action<string> onLine)
{
    /// <summary>Longer lines are split.</summary>
    public const int LongestLine = 64 * 1024;

    private readonly ArrayBufferWriter<byte> _line = new();

    public void Add(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var end = bytes.IndexOf((byte)'\n');
            var part = end < 0 ? bytes : bytes[..end];
            part = part[..Math.Min(part.Length, LongestLine - _line.WrittenCount)];
            _line.Write(part);
            var atLineEnd = part.Length == end;
            if (atLineEnd || _line.WrittenCount >= LongestLine)
            {
                Emit();
            }

            bytes = bytes[(part.Length + (atLineEnd ? 1 : 0))..];
        }
    }

    /// <summary>Passes on a last line without a line end.</summary>
    public void End()
    {
        if (_line.WrittenCount > 0)
        {
            Emit();
        }
    }

    private void Emit()
    {
        var text = Encoding.UTF8.GetString(_line.WrittenSpan);
        _line.ResetWrittenCount();
        onLine(text.EndsWith('\r') ? text[..^1] : text);
    }
}
