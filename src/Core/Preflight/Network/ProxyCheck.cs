using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Announces a proxy that all programs of the host use. The panel keeps it away from the cluster's programs, but the owner's kubectl would
/// send its requests to the proxy.
/// </summary>
internal sealed record ProxyCheck() : PreflightCheck("proxy")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var (network, name) = (subject.Network, subject.Request.Settings.ApiServerName);
        return network.Proxies.Count == 0 ? Found(PreflightMessages.None)
            : network.NoProxy.Any(n => Excepts(n, name)) ? Found(PreflightMessages.WithExceptions)
            : Found(network.Proxies[0]).Warns(PreflightMessages.ProxySet(network.Proxies, name));
    }

    // As in curl and Go: "example.org", ".example.org" and "*.example.org" stand for the names in the domain, and "*" for all.
    private static bool Excepts(string entry, string name) =>
        entry == "*" || $".{name}".EndsWith($".{entry.TrimStart('*').TrimStart('.')}", StringComparison.OrdinalIgnoreCase);
}
