using System.Globalization;
using System.Text;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class UnitFollowerTests
{
    private static readonly BackgroundUnit Unit = new("unit");
    private readonly UnitFollower _follower = new(Unit, new StreamOffsets("unit", 0, 0));

    [Fact]
    public void Take_CompleteLines_ReturnsThemAndTheirOffsets()
    {
        Assert.Equal(["one", "two"], Take("running", "one\ntwo\n"));
        Assert.Equal(new StreamOffsets("unit", 8, 0), _follower.Offsets);
        Assert.Equal(Unit.Follow(8, 0), _follower.Command);
    }

    [Fact]
    public void Take_LineInTwoParts_ReturnsItWhenComplete()
    {
        Assert.Equal(["one"], Take("running", "one\ntw"));
        Assert.Equal(new StreamOffsets("unit", 4, 0), _follower.Offsets);
        Assert.Equal(Unit.Follow(6, 0), _follower.Command);

        Assert.Equal(["two"], Take("running", "o\n"));
        Assert.Equal(new StreamOffsets("unit", 8, 0), _follower.Offsets);
    }

    [Fact]
    public void Take_CharacterSplitBetweenParts_IsComplete()
    {
        var bytes = Encoding.UTF8.GetBytes("größer 集\n");
        var lines = new List<string>();
        foreach (var b in bytes)
        {
            lines.AddRange(_follower.Take(Answer("running", [b], [])).Select(l => l.Text));
        }

        Assert.Equal(["größer 集"], lines);
    }

    [Fact]
    public void Take_BothStreams_AreSeparate()
    {
        var lines = _follower.Take(Answer("running", "out\nha"u8, "err\n"u8));

        Assert.Equal([new OutputLine(LineSource.Output, "out"), new OutputLine(LineSource.Error, "err")], lines);
        Assert.Equal(new StreamOffsets("unit", 4, 4), _follower.Offsets);
    }

    [Fact]
    public void Take_CarriageReturnAtTheEnd_IsRemoved() => Assert.Equal(["one", "", "b"], Take("running", "one\r\n\r\na\rb\r\n"));

    [Fact]
    public void Take_CommandOverwritesItsLine_ReturnsOnlyTheLastText()
    {
        Assert.Empty(Take("running", "10 %\r20 %\r"));
        Assert.Equal(("20 %", Unit.Follow(10, 0)), (_follower.Progress, _follower.Command));
        Assert.Empty(Take("running", "30"));
        Assert.Equal("20 %", _follower.Progress);

        Assert.Equal(["30 %", "next"], Take("running", " %\nnext\n"));
        Assert.Null(_follower.Progress);
        Assert.Equal(new StreamOffsets("unit", 20, 0), _follower.Offsets);
    }

    [Fact]
    public void Take_CommandOverwritesALongLine_DoesNotSplitIt()
    {
        var texts = string.Concat(Enumerable.Range(1, 5000).Select(i => $"{i} of 5000\r"));

        Assert.Empty(Take("running", texts));
        Assert.Equal(["5000 of 5000"], Take("running", "\n"));
        Assert.Equal(["5000 of 5000"], Take("running", texts + "\n"));
    }

    [Theory]
    [InlineData("ended")]
    [InlineData("lost")]
    [InlineData("rebooted")]
    public void Take_EndWithoutLineBreak_ReturnsTheRest(string state)
    {
        Assert.Equal(["one", "rest"], Take(state, "one\nrest"));
        Assert.Equal(new StreamOffsets("unit", 8, 0), _follower.Offsets);
        Assert.Equal(state, _follower.State);
    }

    [Fact]
    public void Take_MoreOutputFollows_KeepsTheRest() => Assert.Equal(["one"], Take("more", "one\nre"));

    [Fact]
    public void Take_VeryLongLine_IsSplitWithoutLoss()
    {
        var text = new string('x', 2 * LogLimits.LongestLine + 5);

        var lines = Take("running", text + "\nnext\n");

        Assert.Equal([LogLimits.LongestLine, LogLimits.LongestLine, 5, 4], lines.Select(l => l.Length));
        Assert.Equal(new StreamOffsets("unit", text.Length + 6, 0), _follower.Offsets);
    }

    [Fact]
    public void Take_VeryLongLineStillGrows_IsNotKeptInMemory()
    {
        var lines = Take("running", new string('x', LogLimits.LongestLine + 1));

        Assert.Equal([LogLimits.LongestLine], lines.Select(l => l.Length));
    }

    [Fact]
    public void Take_LineOfTheMaximumLength_IsOneLine()
    {
        var lines = Take("running", new string('x', LogLimits.LongestLine)).Concat(Take("running", "\nnext\n")).ToList();

        Assert.Equal([LogLimits.LongestLine, 4], lines.Select(l => l.Length));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Take_VeryLongLineOfFourByteCharacters_IsSplitBetweenCharacters(int shift)
    {
        var text = new string('x', shift) + string.Concat(Enumerable.Repeat("😀", LogLimits.LongestLine / 2));

        var lines = Take("running", text + "\n");

        Assert.Equal(text, string.Concat(lines));
        Assert.All(lines, l => Assert.DoesNotContain('\uFFFD', l));
    }

    [Fact]
    public void Take_Ended_HasTheExitCode()
    {
        _follower.Take("ended 0 0 137\n"u8);

        Assert.Equal(("ended", 137), (_follower.State, _follower.ExitCode));
    }

    [Fact]
    public void LastLines_ManyLines_AreTheLastTwenty()
    {
        Take("running", string.Join('\n', Enumerable.Range(1, 50)) + "\n");

        Assert.Equal(Enumerable.Range(31, 20).Select(i => i.ToString(CultureInfo.InvariantCulture)), _follower.LastLines);
    }

    [Fact]
    public void LastLines_ErrorBeforeManyLines_IsKept()
    {
        Take("running", "error: the first\n");
        for (var i = 0; i < 10; i++)
        {
            Take("running", string.Concat(Enumerable.Repeat("line\n", 10)));
        }

        Assert.Equal(["error: the first", .. Enumerable.Repeat("line", 20)], _follower.LastLines);
    }

    [Theory]
    [InlineData("")]
    [InlineData("running 3 0 -")]
    [InlineData("running 3 0 -\nab")]
    [InlineData("running 3 0 -\nabcd")]
    [InlineData("running x 0 -\n")]
    [InlineData("running -1 1 -\n")]
    [InlineData("sh: not found\n")]
    public void Take_InvalidOutput_IsAnErrorAndChangesNothing(string answer)
    {
        Assert.ThrowsAny<FormatException>(() => _follower.Take(Encoding.UTF8.GetBytes(answer)));
        Assert.Equal(new StreamOffsets("unit", 0, 0), _follower.Offsets);
    }

    [Fact]
    public void Take_StartsAtStoredOffsets_CountsFromThere()
    {
        var follower = new UnitFollower(Unit, new StreamOffsets("unit", 100, 7));

        follower.Take(Answer("running", "ab\n"u8, []));

        Assert.Equal(new StreamOffsets("unit", 103, 7), follower.Offsets);
    }

    private List<string> Take(string state, string output) =>
        [.. _follower.Take(Answer(state, Encoding.UTF8.GetBytes(output), [])).Select(l => l.Text)];

    private static byte[] Answer(string state, ReadOnlySpan<byte> output, ReadOnlySpan<byte> error) =>
        [
            .. Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{state} {output.Length} {error.Length} 0\n")),
            .. output,
            .. error,
        ];
}
