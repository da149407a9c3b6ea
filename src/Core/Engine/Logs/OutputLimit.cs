using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Limits how many bytes and lines of a command's output go to the log. After a limit is reached, it keeps only the last lines and counts
/// the omitted ones. That part does not count as read, so a process that resumes the command counts it again.
/// </summary>
internal sealed class OutputLimit
{
    /// <summary>Number of lines that are kept from the end.</summary>
    public const int EndLines = 500;

    private readonly LogLimits _limits;
    private readonly Queue<OutputLine> _end = new();
    private long _bytes;
    private int _lines;
    private long _dropped;

    /// <summary>Continues where a previous process stopped.</summary>
    /// <param name="read">Number of bytes that the log already contains.</param>
    public OutputLimit(LogLimits limits, long read) => (_limits, _bytes) = (limits, read);

    /// <summary>True if a limit is reached, or the host omitted lines.</summary>
    public bool IsReached => _dropped > 0 || _bytes >= _limits.BytesPerCommand || _lines >= _limits.LinesPerCommand;

    /// <summary>Returns the lines that go to the log now.</summary>
    public IReadOnlyList<OutputLine> Take(IReadOnlyList<OutputLine> lines)
    {
        var passed = 0;
        while (passed < lines.Count && !IsReached)
        {
            _bytes += lines[passed++].Text.Length + 1L;
            _lines++;
        }

        foreach (var line in lines.Skip(passed))
        {
            Hold(line);
        }

        return passed == lines.Count ? lines : [.. lines.Take(passed)];
    }

    /// <summary>Counts lines that the host did not keep.</summary>
    public void Drop(long lines) => _dropped += lines;

    /// <summary>Returns the last lines after the command has ended, preceded by the number of omitted lines.</summary>
    public IReadOnlyList<OutputLine> End() =>
        _dropped == 0 ? [.. _end] : [new(LineSource.Panel, Omission.English) { Message = Omission }, .. _end];

    private Message Omission =>
        _bytes >= _limits.BytesPerCommand ? EngineMessages.LinesOverLogSize(_dropped, _limits.BytesPerCommand)
        : _lines >= _limits.LinesPerCommand ? EngineMessages.LinesOverLogLength(_dropped, _limits.LinesPerCommand)
        : EngineMessages.LinesNotKeptByHost(_dropped, BackgroundUnit.HeadBytes);

    private void Hold(OutputLine line)
    {
        _end.Enqueue(line);
        if (_end.Count > EndLines)
        {
            _end.Dequeue();
            _dropped++;
        }
    }
}
