using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>Changes how the panel reaches a host.</summary>
public sealed partial class EditHostDialog
{
    private readonly FieldErrors _errors = new();
    private readonly RepeatedSecrets _secrets = new();
    private IReadOnlyList<Credential> _credentials = [];
    private IReadOnlyList<Host> _bastions = [];
    private HostConnection? _opened;
    private string? _address;
    private string? _port;
    private string? _user;
    private string? _credential;
    private string? _bastion;
    private bool _busy;

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required CredentialService Credentials { get; init; }

    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    [Parameter]
    public Host Host { get; set; } = default!;

    private Credential? Chosen => _credentials.FirstOrDefault(c => c.Id.ToString() == _credential);

    protected override async Task OnInitializedAsync()
    {
        (_address, _port, _user) = (Host.Address, Host.Port.ToString(CultureInfo.InvariantCulture), Host.User);
        _opened = ConnectionOf(Host);
        _credentials = await Credentials.ListAsync(Leaving);
        _credential = Host.CredentialId.ToString();
        _bastions = [.. (await Hosts.ListAsync(Leaving)).Where(h => h.CanBeBastion && h.Id != Host.Id)];
        _bastion = Host.BastionId?.ToString();
    }

    private static HostConnection? ConnectionOf(Host? host) =>
        host is null ? null : new(host.Address, host.Port, host.User, host.CredentialId, host.BastionId);

    private void Choose(string? credential)
    {
        _credential = credential;
        _secrets.Clear();
    }

    private async Task SaveAsync()
    {
        if (_busy)
        {
            return;
        }

        _busy = true;
        _errors.Clear();
        try
        {
            var connection = new HostConnection(
                (_address ?? "").Trim(),
                int.TryParse(_port, NumberStyles.Integer, CultureInfo.InvariantCulture, out var port) ? port : 0,
                string.IsNullOrWhiteSpace(_user) ? null : _user.Trim(),
                Chosen?.Id ?? Guid.Empty,
                Guid.TryParse(_bastion, out var bastion) ? bastion : null
            );
            OpenedForm.ThrowIfChanged(_opened, ConnectionOf(await Hosts.FindAsync(Host.Id, CancellationToken.None)));
            await Hosts.ChangeAsync(Host.Id, connection, _secrets.Entered, CancellationToken.None);
            Dialog.Close();
        }
        catch (InvalidInputException e)
        {
            if (!_secrets.Require(Chosen, e))
            {
                _errors.Set(e.Errors, "address", "port", "user", "credentialId", "bastionId", "password", "privateKey", "sudoPassword");
            }
        }
        catch (RefusedException e)
        {
            _errors.SetGeneral(e.Reason.ToString());
        }
        finally
        {
            _busy = false;
        }
    }
}
