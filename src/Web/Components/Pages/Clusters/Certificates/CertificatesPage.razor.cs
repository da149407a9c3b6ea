using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class CertificatesPage
{
    private ClusterCertificates? _certificates;
    private string? _error;
    private bool _reading;

    [Inject]
    public required ClusterCertificateService Certificates { get; init; }

    [Inject]
    public required CertificateLimits Limits { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    private double MaxDaysLeft => Math.Max(1, (_certificates?.All ?? []).Select(Left).DefaultIfEmpty(1).Max());

    internal static Crumb CrumbOf(Guid cluster) => new("Certificates", $"/clusters/{cluster}/certificates");

    protected override Task OnShownAsync() => ReadAsync();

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
            _error = e.Reason.ToString();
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
        $"{certificates} {(certificates == 1 ? "certificate is" : "certificates are")} "
        + $"valid for less than {Cluster.Spec.CertificateYears} years.";

    private double Left(NodeCertificate certificate) => Math.Max(0, (certificate.Ends - Time.GetUtcNow()).TotalDays);

    private static string Day(DateTimeOffset moment) => moment.UtcDateTime.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private StatusStyle Style(NodeCertificate certificate)
    {
        var left = certificate.Ends - Time.GetUtcNow();
        var text =
            left < TimeSpan.Zero ? "expired"
            : left.TotalDays < 730 ? string.Create(CultureInfo.InvariantCulture, $"{left.TotalDays:0} days")
            : string.Create(CultureInfo.InvariantCulture, $"{left.TotalDays / 365.25:0} years");
        return certificate switch
        {
            _ when left < TimeSpan.Zero => new(text, Icons.Material.Filled.Report, Severity.Error),
            _ when certificate.EndsSoon(Time.GetUtcNow(), Limits.WarnDays) => new(
                certificate.InMemory ? $"{text}: restart it" : text,
                Icons.Material.Filled.Warning,
                Severity.Warning
            ),
            { InMemory: true } => new($"{text}, renewed by a restart", Icons.Material.Filled.CheckCircle, Severity.Success),
            _ => new(text, Icons.Material.Filled.CheckCircle, Severity.Success),
        };
    }
}
