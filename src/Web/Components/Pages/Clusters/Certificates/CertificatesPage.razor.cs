using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class CertificatesPage : IDisposable
{
    private readonly CancellationTokenSource _disposed = new();
    private Cluster? _cluster;
    private ClusterCertificates? _certificates;
    private string? _error;
    private bool _loaded;
    private bool _reading;

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required ClusterCertificateService Certificates { get; init; }

    [Inject]
    public required CertificateLimits Limits { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    [Parameter]
    public Guid Id { get; set; }

    private IReadOnlyList<Crumb> Crumbs => [new("Clusters", "/clusters"), new(_cluster!.Name, $"/clusters/{Id}")];

    private double MaxDaysLeft => Math.Max(1, (_certificates?.All ?? []).Select(Left).DefaultIfEmpty(1).Max());

    public void Dispose()
    {
        _disposed.Cancel();
        _disposed.Dispose();
    }

    protected override async Task OnParametersSetAsync()
    {
        if (_cluster?.Id != Id)
        {
            _cluster = await Clusters.FindAsync(Id, _disposed.Token);
            _loaded = true;
            if (_cluster is not null)
            {
                StateHasChanged();
                await ReadAsync();
            }
        }
    }

    private async Task ReadAsync()
    {
        _reading = true;
        try
        {
            _certificates = await Certificates.ReadAsync(_cluster!, _disposed.Token);
            _error = null;
        }
        catch (RefusedException e)
        {
            _error = e.Message;
        }
        catch (OperationCanceledException) when (_disposed.IsCancellationRequested) { }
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
        + $"valid for less than {_cluster!.Spec.CertificateYears} years.";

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
