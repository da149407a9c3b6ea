using System.Text.RegularExpressions;
using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that no interface of an earlier cluster still has addresses. kubeadm reset leaves them. Pods do not start if their bridge has
/// another range, and packets to the old cluster's Services never leave the host.
/// </summary>
internal sealed partial record InterfacesCheck() : PreflightCheck("interfaces")
{
    /// <summary>True for an interface that only pod networks and kube-proxy create.</summary>
    /// <remarks>The same ones as when a host is cleaned (cleaning-functions.sh).</remarks>
    public static bool IsOfCluster(string name) => NamePattern().IsMatch(name);

    public override Finding Judge(PreflightSubject subject)
    {
        var left = subject.Facts.Addresses.Select(a => a.Split(' ')[0]).Where(IsOfCluster).Distinct().ToList();
        return left.Count == 0
            ? Found(PreflightMessages.NoneLeft)
            : Found(string.Join(", ", left)).Fails(PreflightMessages.InterfacesLeft(left));
    }

    [GeneratedRegex(
        @"^(?:cni[0-9]*|flannel[.-].*|cali[0-9a-f]+|tunl0|vxlan(?:-v6)?\.calico|wireguard\.cali"
            + @"|kube-ipvs0|kube-bridge|kube-dummy-if|nodelocaldns|cilium_.*)\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex NamePattern();
}
