using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class RenewCertificatesPage
{
    private static string Lead =>
        T(
            "The cluster's existing CAs sign new certificates. On one master at a time, the panel backs up and renews the "
                + "certificates, restarts the components that use them, and verifies what they serve."
        );

    private readonly HashSet<string> _names = [];
    private readonly HashSet<Guid> _hosts = [];
    private bool _extendsCas;
    private RenewCertificates? _change;

    /// <summary>True if the extension of the CAs is selected initially.</summary>
    [SupplyParameterFromQuery]
    public bool ExtendCas { get; set; }

    /// <summary>Certificates that are selected initially; none for all.</summary>
    [SupplyParameterFromQuery(Name = "certificate")]
    public string[]? Certificates { get; set; }

    /// <summary>Nodes that are selected initially; none for all.</summary>
    [SupplyParameterFromQuery(Name = "host")]
    public Guid[]? Hosts { get; set; }

    protected override void OnLoaded()
    {
        _names.UnionWith(Certificates is { Length: > 0 } names ? names.Intersect(RenewableCertificate.Names) : RenewableCertificate.Names);
        _hosts.UnionWith(Nodes.Select(m => m.HostId).Where(h => Hosts is not { Length: > 0 } hosts || hosts.Contains(h)));
        ExtendCasChanged(ExtendCas);
    }

    private void ExtendCasChanged(bool isSelected)
    {
        _extendsCas = isSelected;
        Plan();
    }

    private static string Effect(string name) =>
        name switch
        {
            RenewableCertificate.Kubelet => T("serving and client certificates, on every node"),
            RenewableCertificate.InMemory => T(
                "certificates that API server, controller manager and scheduler keep in memory: restarts them"
            ),
            "admin.conf" or "super-admin.conf" => "kubeconfig",
            _ => RenewableCertificate.All.First(c => c.Name == name).Component is { } component ? T("restarts {0}", component) : "",
        };

    private void SelectAll(bool isSelected)
    {
        _hosts.Clear();
        _hosts.UnionWith(isSelected ? Nodes.Select(m => m.HostId) : []);
        Plan();
    }

    private void Choose<TItem>(HashSet<TItem> chosen, TItem item, ChangeEventArgs e)
    {
        chosen.Choose(item, e);
        Plan();
    }

    private void Plan()
    {
        if (_extendsCas)
        {
            _change = new RenewCertificates(Id, [], []) { ExtendCas = true };
            return;
        }

        var members = Nodes.Where(m => _hosts.Contains(m.HostId)).ToList();
        _change =
            _names.Count > 0 && members.Any(m => m.Role == NodeRole.ControlPlane || _names.Contains(RenewableCertificate.Kubelet))
                ? new RenewCertificates(Id, [.. RenewableCertificate.Names.Where(_names.Contains)], [.. members.Select(m => m.HostId)])
                : null;
    }
}
