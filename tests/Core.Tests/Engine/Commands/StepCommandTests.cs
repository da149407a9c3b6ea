using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class StepCommandTests
{
    private const string Refused = "The connection to the server h1:6443 was refused";

    // Enum.Parse accepts most of these.
    [Theory]
    [InlineData("")]
    [InlineData("3")]
    [InlineData("Joined")]
    [InlineData("absent, partial")]
    [InlineData("joined, or not")]
    public void Word_NotExactlyAMember_IsTheFirstOne(string answer) => Assert.Equal(JoinState.Unknown, HostAnswer.Word<JoinState>(answer));

    [Theory]
    [InlineData("right", null)]
    [InlineData("", "")]
    [InlineData("right now it is not", "right now it is not")]
    public void Check_Answer_HoldsOnlyForTheExpectedWord(string answer, string? whyNot) =>
        Assert.Equal(whyNot, new CheckCommand("state").Parse(answer));

    [Theory]
    [InlineData("short", true)]
    [InlineData("long", false)]
    [InlineData(null, false)]
    public void LostApi_CommandsWithTheSameSentence_AreDistinguishedByKey(string? key, bool isRetried)
    {
        PlannedCommand[] commands = [new ChangeCommand("short").Plan("Apply", ":"), new BackgroundCommand("long").Plan("Apply", ":")];
        var failure = new CommandFailedException("h1", "Apply", 1, [Refused]) { CommandKey = key };

        Assert.Equal(isRetried, LostApi.IsCauseOf(failure, commands));
    }

    // These steps create the exception themselves. Without the key, they would not be retried while the API server restarts.
    [Theory]
    [InlineData("upgrade-check-cluster", "nodes")]
    [InlineData("check-edits", "files")]
    public void Failure_OfAnUpgradeCheck_HasTheKey(string step, string key)
    {
        var bench = new StepBench(step, "h1").On("h1", key, FakeSessions.Result(1, "", Refused));

        Assert.Equal(key, Assert.Throws<CommandFailedException>(bench.Run).CommandKey);
    }
}
