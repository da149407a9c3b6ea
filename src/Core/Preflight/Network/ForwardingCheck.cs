using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks whether the host's SSH server allows forwarding. If not, the panel sends its requests to the cluster with programs of the host.
/// </summary>
internal sealed record ForwardingCheck() : PreflightCheck("ssh-forwarding")
{
    // Debian's packages are named like these programs. bash queries cluster DNS, and openssl reads certificates of the control plane.
    private static readonly string[] NeededByMasters = ["bash", "openssl"];
    private static readonly string[] NeededByWorkers = ["bash"];

    public override Finding Judge(PreflightSubject subject)
    {
        if (!subject.Facts.ForbidsForwarding)
        {
            return Found(PreflightMessages.Allowed);
        }

        var missing = (subject.Role == NodeRole.ControlPlane ? NeededByMasters : NeededByWorkers).Except(subject.Facts.Commands).ToList();
        return missing.Count == 0
            ? Found(PreflightMessages.Forbidden).Warns(PreflightMessages.ForwardingForbidden)
            : Found(PreflightMessages.Forbidden).Fails(PreflightMessages.ForwardingForbiddenWithoutTools(missing));
    }
}
