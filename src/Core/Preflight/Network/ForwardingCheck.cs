using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks whether the host's SSH server allows forwarding. If not, the panel sends its requests to the cluster with programs of the host.
/// </summary>
internal sealed class ForwardingCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Forwarding;

    public Message Title => PreflightMessages.ForwardingCheckTitle;

    // Their Debian packages have the same names. bash queries cluster DNS, and openssl reads certificates of the control plane.
    private static readonly string[] NeededByMasters = ["bash", "openssl"];
    private static readonly string[] NeededByWorkers = ["bash"];

    public CheckResult Judge(PreflightSubject subject)
    {
        if (!subject.Facts.ForbidsForwarding)
        {
            return new(Verdict.Ok, "allowed");
        }

        var missing = (subject.Role == NodeRole.ControlPlane ? NeededByMasters : NeededByWorkers).Except(subject.Facts.Commands).ToList();
        return missing.Count == 0
            ? new(Verdict.Warning, "forbidden", PreflightMessages.ForwardingForbidden)
            : new(Verdict.Failed, "forbidden", PreflightMessages.ForwardingForbiddenWithoutTools(missing));
    }
}
