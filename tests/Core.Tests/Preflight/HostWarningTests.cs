using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class HostWarningTests
{
    private static readonly Finding Seen = new MtuCheck().Found("1400").Warns(PreflightMessages.MtuTooLarge("eth0", 1500, 1400));

    [Fact]
    public void Code_OtherMeasuredValueOrWording_StillAccepts()
    {
        Assert.True(IsAccepted(1, Seen with { Measured = "1401" }));
        Assert.True(IsAccepted(1, Seen.Warns(new Message(Seen.Fix!.Key, Seen.Fix.Arguments, "Lower the MTU."))));
    }

    [Fact]
    public void Code_OtherHostOrCheck_DoesNotAccept()
    {
        Assert.False(IsAccepted(2, Seen));
        Assert.False(IsAccepted(1, Seen with { Check = new SwapCheck() }));
    }

    [Fact]
    public void Code_OtherCause_DoesNotAccept()
    {
        Assert.False(IsAccepted(1, Seen.Warns(PreflightMessages.MtuTooLarge("eth1", 1500, 1400))));
        Assert.False(IsAccepted(1, Seen.Warns(new Message("Preflight.Other", Seen.Fix!.Arguments, "Something else."))));
        Assert.False(IsAccepted(1, Seen.Warns(Seen.Fix + " " + PreflightMessages.PodNetworkPortsUnknown)));
    }

    private static bool IsAccepted(int host, Finding found) =>
        !Report(host, found).NotAccepted([Assert.Single(Report(1, Seen).HostWarnings).Code]).Any();

    private static PreflightReport Report(int host, Finding found) => new([new(Samples.HostId(host), $"h{host}", [found])]);
}
