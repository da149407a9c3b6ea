using System.Text.RegularExpressions;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that no interface of an earlier cluster still has addresses. kubeadm reset leaves them. Pods do not start if their bridge has
/// another range, and packets to the old cluster's Services never leave the host.
/// </summary>
internal sealed partial record InterfacesCheck() : PreflightCheck("interfaces")
{
    /// <summary>True for an interface that only pod networks and kube-proxy create.</summary>
    public static bool IsOfCluster(string name) => NamePattern().IsMatch(name);

    public override Finding Judge(PreflightSubject subject)
    {
        var left = Left(subject.Facts);
        return left.Count == 0
            ? Found(PreflightMessages.NoneLeft)
            : Found(string.Join(", ", left)).Fails(PreflightMessages.InterfacesLeft(left)).Offers(Fixes(subject.Host, subject.Facts));
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts)
    {
        // A cluster that is still installed may need them.
        if (EarlierKubernetes.IsOn(facts) || Left(facts) is not [_, ..] left)
        {
            return [];
        }

        var script = ShellScript.Text(
            "delete-interfaces",
            ("INTERFACES", string.Join(' ', left.Select(ShellText.Quote))),
            ("NODE_RUNS", FixRefusal.NodeRuns)
        );
        return [new HostFix(script, "") { Effects = [FixMessages.DeletesInterfaces] }];
    }

    private static List<string> Left(HostFacts facts) => [.. facts.Addresses.Select(a => a.Split(' ')[0]).Where(IsOfCluster).Distinct()];

    [GeneratedRegex(ClusterNetwork.Interfaces, RegexOptions.CultureInvariant)]
    private static partial Regex NamePattern();
}
