using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class LeftoversCheckTests
{
    [Fact]
    public void Leftovers_OfAnotherKubernetesOrOwner_Fail()
    {
        Verdicts(
            new LeftoversCheck(),
            Samples.Facts(1) with
            {
                Leftovers = ["/etc/kubernetes/admin.conf"],
            },
            Verdict.Failed,
            Verdict.Failed
        );
        Verdicts(new LeftoversCheck(), Samples.Facts(1) with { Owner = "aaaa bbbb" }, Verdict.Failed, Verdict.Failed);
        Assert.Contains(
            "aaaa bbbb",
            Judge(new LeftoversCheck(), Samples.Facts(1) with { Owner = "aaaa bbbb" }, NodeRole.Worker).Fix?.English
        );
    }

    [Fact]
    public void Leftovers_HostWithAnInstalledPanel_FailWithoutTheAdviceToDeleteIt()
    {
        var result = Judge(
            new LeftoversCheck(),
            Samples.Facts(1) with
            {
                Leftovers = ["/etc/kubernetes/admin.conf", HostFactsScript.InstalledPanel],
            },
            NodeRole.Worker
        );

        Assert.Equal(Verdict.Failed, result.Verdict);
        Assert.Contains("A panel is installed on this host", result.Fix?.English, StringComparison.Ordinal);
        Assert.DoesNotContain("remove these", result.Fix?.English, StringComparison.Ordinal);
    }
}
