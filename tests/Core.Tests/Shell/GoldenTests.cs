using Xunit.Sdk;

namespace ClusterPanel.Core.Tests.Shell;

public sealed class GoldenTests
{
    [Fact]
    public void Match_AnotherText_FailsAndShowsTheLine()
    {
        Assert.SkipWhen(Golden.IsUpdating, "Golden files are being written.");

        var e = Assert.Throws<FailException>(() => Golden.Match("Scripts/fence", "another text"));

        Assert.Contains("+ another text", e.Message);
        Assert.Contains("- set -eu", e.Message);
    }

    [Fact]
    public void Match_MissingFile_Fails()
    {
        Assert.SkipWhen(Golden.IsUpdating, "Golden files are being written.");

        Assert.Throws<TrueException>(() => Golden.Match("no-such-file", "text"));
    }
}
