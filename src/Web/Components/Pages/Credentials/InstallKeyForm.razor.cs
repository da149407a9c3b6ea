using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Pages.Hosts;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Credentials;

public sealed partial class InstallKeyForm
{
    private List<InstallKeyRow> _rows = [];
    private string? _password;
    private string? _error;

    [Inject]
    public required HostService HostService { get; init; }

    [Inject]
    public required PublicKeyService Keys { get; init; }

    [Parameter, EditorRequired]
    public Credential Credential { get; set; } = default!;

    private bool Busy => _rows.Any(r => r.IsBusy);

    private IReadOnlyList<InstallKeyRow> Chosen => [.. _rows.Where(r => r.IsChosen)];

    protected override async Task OnInitializedAsync()
    {
        var hosts = await HostService.ListAsync(Leaving);
        _rows = [.. hosts.Where(h => h.CredentialId == Credential.Id && h.TrustedKey is not null).Select(h => new InstallKeyRow(h))];
    }

    private async Task InstallAsync()
    {
        if (Busy)
        {
            return;
        }

        _error = null;
        var password = _password ?? "";
        var rows = Chosen.ToDictionary(r => r.Host.Id);
        foreach (var row in rows.Values)
        {
            (row.IsBusy, row.Problem) = (true, null);
        }

        await HostBatch.RunAsync([.. rows.Values.Select(r => r.Host)], host => InstallAsync(rows[host.Id], password), Leaving);
    }

    private async Task InstallAsync(InstallKeyRow row, string password)
    {
        string? problem = null;
        string? invalid = null;
        try
        {
            await Keys.InstallAsync(row.Host.Id, password, Leaving);

            // The panel logs in with the key now.
            problem = (await HostService.ProbeAsync(row.Host.Id, Leaving)).LastError?.ToString();
        }
        catch (InvalidInputException e)
        {
            invalid = e.Reason.ToString();
        }
        catch (Exception e) when (e is HostException or RefusedException)
        {
            problem = e.Reason.ToString();
        }

        await InvokeAsync(() =>
        {
            _error ??= invalid;
            (row.IsBusy, row.Problem, row.IsDone) = (false, problem, problem is null && invalid is null);
            row.IsChosen = !row.IsDone;
            StateHasChanged();
        });
    }
}
