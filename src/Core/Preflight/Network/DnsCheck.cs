using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks the nameservers that pods get. Cluster DNS forwards to them: it does not start without one, and stops if it would ask itself.
/// </summary>
internal sealed class DnsCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Dns;

    public Message Title => PreflightMessages.DnsCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        var (file, servers) = (subject.Network.ResolverFile, subject.Network.Nameservers);
        if (file.Length == 0)
        {
            return new(Verdict.Ok, PreflightMessages.NotRead) { IsChecked = false };
        }

        if (!subject.Network.HasResolver)
        {
            return new(Verdict.Failed, PreflightMessages.NoFile, PreflightMessages.ResolverMissing(file));
        }

        // Cluster DNS usually runs on the masters.
        var verdict = subject.Role == NodeRole.Worker ? Verdict.Warning : Verdict.Failed;
        var measured = servers.Count == 0 ? PreflightMessages.NoNameserver : string.Join(", ", servers);
        if (servers.Count == 0)
        {
            return new(verdict, measured, PreflightMessages.NameserverMissing(file));
        }

        // In a pod, this is the pod itself.
        if (servers.Any(s => s.StartsWith("127.", StringComparison.Ordinal) || s == "::1"))
        {
            return new(verdict, measured, PreflightMessages.NameserverIsLocal(file));
        }

        var (other, network) = subject.Networks.FirstOrDefault(o =>
            o.Value.Nameservers.Count > 0 && !o.Value.Nameservers.Order().SequenceEqual(servers.Order())
        );
        return network is null
            ? new(Verdict.Ok, measured)
            : new(Verdict.Warning, measured, PreflightMessages.NameserversDiffer(other, network.Nameservers));
    }
}
