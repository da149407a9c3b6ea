using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Converts the output of <see cref="BackgroundUnit.Follow"/> to log lines. Its offsets are at the end of the last complete line. A process
/// that continues there neither loses nor repeats text.
/// </summary>
public sealed class UnitFollower
{
    // More lines than a command could print in a year.
    private const long MaxLines = 1L << 50;

    private const int MaxHeaderLength = 100;

    private readonly BackgroundUnit _unit;
    private readonly Pending _output;
    private readonly Pending _error;

    /// <summary>Continues at the given offsets.</summary>
    public UnitFollower(BackgroundUnit unit, StreamOffsets offsets)
    {
        _unit = unit;
        _output = new Pending(offsets.Output);
        _error = new Pending(offsets.Error);
    }

    /// <summary>The script that prints the next part of the output.</summary>
    public string Command => _unit.Follow(_output.Read, _error.Read);

    /// <summary>The state of the unit after the last part: running, more, ended, rebooted, lost or absent.</summary>
    public string State { get; private set; } = "running";

    /// <summary>True if no more output follows.</summary>
    public bool Finished => State is not ("running" or "more");

    /// <summary>True if the command has ended, but more of its output follows.</summary>
    public bool OnlyOutputFollows => State == "more";

    /// <summary>True if the command has ended by itself. <see cref="ExitCode"/> is only valid then.</summary>
    public bool Ended => State == "ended";

    /// <summary>Why a finished command has no exit code, as a sentence.</summary>
    public Message WhyNotEnded => State == "rebooted" ? EngineMessages.HostRestarted : EngineMessages.ResultMissing;

    /// <summary>Exit code of the command.</summary>
    public int ExitCode { get; private set; }

    /// <summary>The offsets at the end of the returned lines.</summary>
    public StreamOffsets Offsets => new(_unit.Name, _output.Taken, _error.Taken);

    /// <summary>The last lines of both streams, and the first errors before them.</summary>
    public IReadOnlyList<string> LastLines { get; private set; } = [];

    /// <summary>The newest text of an incomplete line that the command overwrites again and again. Null if there is none.</summary>
    public string? Progress => _output.Progress ?? _error.Progress;

    /// <summary>Parses a part of the output and returns the lines that it completes.</summary>
    /// <exception cref="FormatException">The text is not the output of the script.</exception>
    public IReadOnlyList<OutputLine> Take(ReadOnlySpan<byte> answer)
    {
        var end = answer.IndexOf((byte)'\n');
        var header = end is < 0 or > MaxHeaderLength ? [] : Encoding.ASCII.GetString(answer[..end]).Split(' ');
        if (
            header
            is not [var state and ("running" or "more" or "ended" or "rebooted" or "lost" or "absent"), var outputs, var errors, var code]
        )
        {
            throw new MalformedException(EngineMessages.FollowHeaderInvalid);
        }

        var output = (int)HostAnswer.Number(EngineMessages.FollowOutputLength, outputs, 0, BackgroundUnit.ChunkBytes);
        var error = (int)HostAnswer.Number(EngineMessages.FollowErrorLength, errors, 0, BackgroundUnit.ChunkBytes);
        if (answer.Length - end - 1 != output + error)
        {
            throw new MalformedException(EngineMessages.FollowLengthWrong(answer.Length - end - 1, output + error));
        }

        // A command that ended without a valid exit code counts as failed.
        State = state;
        ExitCode =
            State == "ended" && code.Length is > 0 and <= 3
                ? (int)HostAnswer.Number(EngineMessages.FollowExitCode, code, 0, byte.MaxValue)
                : 1;
        var body = answer[(end + 1)..];
        var lines = new List<OutputLine>();
        _output.Take(body[..output], Finished, LineSource.Output, lines);
        _error.Take(body[output..], Finished, LineSource.Error, lines);
        LastLines = FailureReason.Shorten([.. LastLines, .. lines.Select(l => l.Text)]);
        return lines;
    }

    /// <summary>
    /// Parses the output of <see cref="BackgroundUnit.Ends"/>. Returns the last lines of both streams, and the number of previous lines
    /// that the host did not keep.
    /// </summary>
    /// <exception cref="FormatException">The text is not the output of that script.</exception>
    public static (IReadOnlyList<OutputLine> Lines, long Missing) ReadEnds(ReadOnlySpan<byte> answer)
    {
        var header = answer.IndexOf((byte)'\n');
        var numbers = header is < 0 or > MaxHeaderLength
            ? []
            : Encoding
                .ASCII.GetString(answer[..header])
                .Split(' ')
                .Select(n => HostAnswer.Number(EngineMessages.UnitEndsLength, n, 0, MaxLines))
                .ToList();
        if (numbers.Count != 4 || answer.Length - header - 1 != numbers[0] + numbers[2])
        {
            throw new MalformedException(EngineMessages.UnitEndsInvalid);
        }

        var output = EndOf(answer.Slice(header + 1, (int)numbers[0]), LineSource.Output);
        var error = EndOf(answer[(header + 1 + (int)numbers[0])..], LineSource.Error);
        return ([.. output, .. error], Math.Max(0, numbers[1] - output.Count) + Math.Max(0, numbers[3] - error.Count));
    }

    // Skips the first line, because its beginning is missing.
    private static List<OutputLine> EndOf(ReadOnlySpan<byte> bytes, LineSource stream)
    {
        var text = Encoding.UTF8.GetString(bytes[(bytes.IndexOf((byte)'\n') + 1)..]);
        return text.Length == 0 ? [] : [.. text.TrimEnd('\n').Split('\n').Select(l => new OutputLine(stream, l.TrimEnd('\r')))];
    }

    private sealed class Pending(long offset)
    {
        private readonly List<byte> _rest = [];

        public long Taken { get; private set; } = offset;

        public long Read => Taken + _rest.Count;

        public string? Progress { get; private set; }

        public void Take(ReadOnlySpan<byte> bytes, bool final, LineSource stream, List<OutputLine> lines)
        {
            _rest.AddRange(bytes);
            var text = System.Runtime.InteropServices.CollectionsMarshal.AsSpan(_rest);
            var begin = 0;
            Progress = null;
            while (begin < text.Length)
            {
                var end = text[begin..].IndexOf((byte)'\n');
                var isComplete = end >= 0 || final;
                var length = end >= 0 ? end : text.Length - begin;
                var overwritten = Overwritten(text.Slice(begin, length), isComplete);
                (begin, end, length) = (begin + overwritten, end - overwritten, length - overwritten);
                if (!isComplete && length <= LogLimits.LongestLine)
                {
                    var shown = text.Slice(begin, length).LastIndexOf((byte)'\r');
                    Progress = shown > 0 ? Encoding.UTF8.GetString(text.Slice(begin, shown)) : null;
                    break;
                }

                length = length > LogLimits.LongestLine ? WholeLetters(text[begin..]) : length;
                lines.Add(new OutputLine(stream, Encoding.UTF8.GetString(text.Slice(begin, length)).TrimEnd('\r')));
                begin += length + (end == length ? 1 : 0);
            }

            Taken += begin;
            _rest.RemoveRange(0, begin);
        }

        // The number of bytes at the beginning of a line that a terminal no longer shows, because the command went back with a carriage
        // return and wrote something else. Of an incomplete line, the newest complete text stays.
        private static int Overwritten(ReadOnlySpan<byte> line, bool isComplete)
        {
            var shown = isComplete ? line.TrimEnd((byte)'\r') : line[..Math.Max(0, line.LastIndexOf((byte)'\r'))];
            return shown.LastIndexOf((byte)'\r') + 1;
        }

        // The maximum length of a line or slightly less, so that no character is split. Bytes 10xxxxxx continue the previous character (RFC
        // 3629 §3).
        private static int WholeLetters(ReadOnlySpan<byte> text)
        {
            var length = LogLimits.LongestLine;
            while (length > LogLimits.LongestLine - 3 && (text[length] & 0xC0) == 0x80)
            {
                length--;
            }

            return length;
        }
    }
}
