using System.Buffers;
using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Passes on the output after a certain line. Startup files of the login shell may print text before it, which would shift all offsets.
/// If the line never appears, the command did not start.
/// </summary>
internal sealed class OutputStart(string line, BytesReceiver next)
{
    private readonly byte[] _marker = Encoding.ASCII.GetBytes(line + "\n");
    private readonly ArrayBufferWriter<byte> _before = new();
    private string? _noise;

    public bool Seen { get; private set; }

    /// <summary>The output before the line, or instead of it.</summary>
    public string Noise => _noise ?? Text(_before.WrittenSpan);

    public void Add(ReadOnlySpan<byte> bytes)
    {
        if (Seen)
        {
            next(bytes);
            return;
        }

        _before.Write(bytes);
        var before = _before.WrittenSpan;
        var at = before.IndexOf(_marker);
        if (at >= 0)
        {
            Seen = true;
            _noise = Text(before[..at]);
            var rest = before[(at + _marker.Length)..];
            if (!rest.IsEmpty)
            {
                next(rest);
            }

            _before.ResetWrittenCount();
        }
        else if (_before.WrittenCount > CommandResult.MaxShown)
        {
            var kept = before[^(CommandResult.MaxShown / 2)..].ToArray();
            _before.ResetWrittenCount();
            _before.Write(kept);
        }
    }

    private static string Text(ReadOnlySpan<byte> bytes) => Encoding.UTF8.GetString(bytes).Trim();
}
