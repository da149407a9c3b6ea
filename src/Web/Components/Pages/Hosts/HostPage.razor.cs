using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Hosts;

public sealed partial class HostPage
{
    private Host? _host;
    private Host? _bastion;
    private Credential? _credential;
    private Cluster? _cluster;
    private bool _loaded;
    private bool _busy;

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required CredentialService Credentials { get; init; }

    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    public required ISnackbar Snackbar { get; init; }

    [Parameter]
    public Guid Id { get; set; }

    private static IReadOnlyList<Crumb> Crumbs => [new(T("Hosts"), "/hosts")];

    private string NotCleaned => _cluster!.Spec.IsNotCleaned(Id) ? T(", removed and not cleaned") : "";

    protected override Task OnParametersSetAsync() => LoadAsync();

    private async Task LoadAsync()
    {
        _host = await Hosts.FindAsync(Id, Leaving);
        _bastion = _host?.BastionId is { } bastion ? await Hosts.FindAsync(bastion, Leaving) : null;
        _credential = (await Credentials.ListAsync(Leaving)).FirstOrDefault(c => c.Id == _host?.CredentialId);
        _cluster = (await Clusters.ListAsync(Leaving)).FirstOrDefault(c => c.Spec.Holds(Id));
        _loaded = true;
    }

    private async Task EditAsync()
    {
        var parameters = new DialogParameters<EditHostDialog> { { d => d.Host, _host! } };
        var dialog = await Dialogs.ShowAsync<EditHostDialog>(T("Connection of {0}", Show.Host(_host!.Name)), parameters);
        if (await dialog.Result is { Canceled: false })
        {
            await LoadAsync();
            await RefreshAsync();
        }
    }

    private async Task LabelAsync()
    {
        await Dialogs.LabelHostsAsync([_host!]);
        await LoadAsync();
    }

    // Without an approved key, the panel only reads the host's key and shows it.
    private async Task RefreshAsync()
    {
        if (_busy || _host is null)
        {
            return;
        }

        _busy = true;
        try
        {
            if (_host.TrustedKey is null)
            {
                await Dialogs.ApproveKeysAsync([_host]);
            }
            else
            {
                await Hosts.ProbeAsync(Id, CancellationToken.None);
            }
        }
        catch (Core.RefusedException e)
        {
            Snackbar.Add(e.Reason.ToString(), Severity.Warning);
        }
        finally
        {
            _busy = false;
        }

        await LoadAsync();
    }

    private async Task ReviewAsync()
    {
        var parameters = new DialogParameters<ChangedKeyDialog> { { d => d.Host, _host! } };
        var dialog = await Dialogs.ShowAsync<ChangedKeyDialog>(T("New host key of {0}", Show.Host(_host!.Name)), parameters);
        await dialog.Result;
        await LoadAsync();
    }
}
