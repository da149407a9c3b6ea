using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks the nameservers that pods get. Cluster DNS forwards to them: it does not start without one, and stops if it would ask itself.
/// </summary>
internal sealed record DnsCheck() : PreflightCheck("dns")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var (file, servers) = (subject.Network.ResolverFile, subject.Network.Nameservers);
        if (file.Length == 0)
        {
            return Skipped(PreflightMessages.NotRead);
        }

        if (!subject.Network.HasResolver)
        {
            return Found(PreflightMessages.NoFile).Fails(PreflightMessages.ResolverMissing(file));
        }

        // Cluster DNS usually runs on the masters.
        var isMaster = subject.Role == NodeRole.ControlPlane;
        var found = Found(servers.Count == 0 ? PreflightMessages.NoNameserver : string.Join(", ", servers));
        if (servers.Count == 0)
        {
            return found.FailsOrWarns(isMaster, PreflightMessages.NameserverMissing(file));
        }

        // In a pod, this is the pod itself.
        if (servers.Any(s => s.StartsWith("127.", StringComparison.Ordinal) || s == "::1"))
        {
            return found.FailsOrWarns(isMaster, PreflightMessages.NameserverIsLocal(file));
        }

        var (other, network) = subject.Networks.FirstOrDefault(o =>
            o.Value.Nameservers.Count > 0 && !o.Value.Nameservers.Order().SequenceEqual(servers.Order())
        );
        return network is null ? found : found.Warns(PreflightMessages.NameserversDiffer(other, network.Nameservers));
    }
}
