using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class BundledProgramsTests
{
    [Theory]
    [InlineData("x86_64", "amd64", "arm64")]
    [InlineData("aarch64", "arm64", "amd64")]
    public void Programs_BuiltForOneProcessor_ServeOnlyItsHosts(string machine, string architecture, string otherArchitecture)
    {
        using var folder = new TempFolder();
        File.WriteAllText(folder[$"tools-{machine}.gz"], "");
        var programs = new BundledPrograms(folder.Path, "tools");
        var host = Samples.Facts(1) with { Architecture = architecture };
        var otherHost = Samples.Facts(1) with { Architecture = otherArchitecture };

        Assert.True(programs.IsInPanel);
        Assert.True(programs.IsInPanelFor(host));
        Assert.False(programs.IsUnbuiltFor(host));
        Assert.False(programs.IsInPanelFor(otherHost));
        Assert.True(programs.IsUnbuiltFor(otherHost));
    }
}
