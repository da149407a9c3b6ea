using System.Diagnostics.CodeAnalysis;
using ClusterPanel.Core;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class CertificatesPage
{
    private const int MaxNodes = 10;
    private const int MaxUnreachable = 3;

    private bool _showsAll;
    private ClusterCertificates? _certificates;
    private string? _error;
    private bool _reading;

    [Inject]
    public required ClusterCertificateService Certificates { get; init; }

    [Inject]
    public required CertificateLimits Limits { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    internal static Crumb CrumbOf(Guid cluster) => new(T("Certificates"), $"/clusters/{cluster}/certificates");

    // A dead host delays the new reading.
    protected override void OnLoaded() => _certificates = Views.Of(Id).Certificates;

    protected override Task OnShownAsync() => ReadAsync();

    [SuppressMessage("Usage", "BL0012", Justification = "OnShownAsync calls it too, and no rendering follows that by itself.")]
    private async Task ReadAsync()
    {
        _reading = true;
        StateHasChanged();
        try
        {
            _certificates = await Certificates.ReadAsync(Cluster, Leaving);
            _error = null;
        }
        catch (RefusedException e)
        {
            (_certificates, _error) = (null, e.Reason.ToString());
        }
        finally
        {
            _reading = false;
        }
    }

    // The page that renews these certificates, or all if the list is empty.
    private string RenewalOf(IReadOnlyList<NodeCertificate> certificates) =>
        $"/clusters/{Id}/certificates/renew?"
        + string.Join(
            '&',
            certificates.Select(c => $"certificate={c.RenewedAs}").Concat(certificates.Select(c => $"host={c.HostId}")).Distinct()
        );

    private string ValidForLess(int certificates) =>
        certificates == 1
            ? T("1 certificate is valid for less than {0}.", Years(Cluster.Spec.CertificateYears))
            : T("{0} certificates are valid for less than {1}.", certificates, Years(Cluster.Spec.CertificateYears));

    private static string Years(int years) => years == 1 ? T("1 year") : T("{0} years", years);

    private bool EndsSoon(NodeCertificate certificate) => certificate.EndsSoon(Time.GetUtcNow(), Limits.WarnDays);

    private static string Day(DateTimeOffset moment) => Show.Moment(moment)[..10];

    private StatusStyle Style(NodeCertificate certificate)
    {
        var left = certificate.Ends - Time.GetUtcNow();
        var text =
            left < TimeSpan.Zero ? T("expired")
            : Math.Round(left.TotalDays) == 1 ? T("1 day")
            : left.TotalDays < 730 ? T("{0} days", Math.Round(left.TotalDays))
            : Years((int)Math.Round(left.TotalDays / 365.25));
        return certificate switch
        {
            _ when left < TimeSpan.Zero => new(text, Icons.Material.Filled.Report, Severity.Error),
            _ when EndsSoon(certificate) => new(
                certificate.InMemory ? T("{0}: restart it", text) : text,
                Icons.Material.Filled.Warning,
                Severity.Warning
            ),
            { InMemory: true } => new(T("{0}, renewed by a restart", text), Icons.Material.Filled.CheckCircle, Severity.Success),
            _ => new(text, Icons.Material.Filled.CheckCircle, Severity.Success),
        };
    }
}
