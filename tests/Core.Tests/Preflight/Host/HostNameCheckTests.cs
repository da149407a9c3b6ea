using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class HostNameCheckTests
{
    [Theory]
    [InlineData("", Verdict.Failed)]
    [InlineData("localhost", Verdict.Failed)]
    [InlineData("localhost.localdomain", Verdict.Failed)]
    [InlineData("H2", Verdict.Failed)]
    [InlineData("web_1", Verdict.Failed)]
    [InlineData("kubernetes.default.svc", Verdict.Failed)]
    [InlineData("[redacted]1", Verdict.Failed)] // contained the password
    [InlineData("h1", Verdict.Ok)]
    public void HostName_Each_MustBeUnique(string name, Verdict expected) =>
        Verdicts(new HostNameCheck(), Samples.Facts(1) with { HostName = name }, expected, expected);

    [Theory]
    [InlineData("localhost.localdomain", true)]
    [InlineData("h2", true)]
    [InlineData("web_1", true)]
    [InlineData("", false)]
    [InlineData("[redacted]1", false)]
    public void HostName_Unsuitable_CanBecomeThatOfTheInventoryIfThePanelKnowsTheOldOne(string name, bool expected)
    {
        var result = Judge(new HostNameCheck(), Samples.Facts(1) with { HostName = name }, NodeRole.Worker);

        var command = result.Commands.SingleOrDefault();
        Assert.Equal(expected ? "echo h1 | tee /etc/hostname > /proc/sys/kernel/hostname" : null, command?.Script);
        Assert.StartsWith(expected ? $"echo {name} |" : "", command?.Undo ?? "", StringComparison.Ordinal);
    }
}
