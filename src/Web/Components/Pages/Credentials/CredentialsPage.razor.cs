using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Credentials;

public sealed partial class CredentialsPage
{
    private const int ShownPlaces = 4;

    private IReadOnlyList<Credential>? _credentials;
    private ILookup<Guid, string> _hosts = Array.Empty<Host>().ToLookup(h => h.CredentialId, h => h.Name);

    [Inject]
    public required CredentialService Credentials { get; init; }

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    private static string WhatToAdd =>
        T("Add a user that exists on your hosts, with a password or private key, and a sudo password if it is not root. Then add hosts.");

    protected override Task OnInitializedAsync() => LoadAsync();

    private async Task LoadAsync()
    {
        _hosts = (await Hosts.ListAsync(Leaving)).ToLookup(h => h.CredentialId, h => Show.Host(h.Name));
        _credentials = await Credentials.ListAsync(Leaving);
    }

    private static string ScopeOf(Credential credential) =>
        credential.Scope switch
        {
            null => T("set by its first hosts"),
            { Text.Length: 0 } => T("no new hosts"),
            { Places: { Count: > ShownPlaces } places } => T(
                "{0} and {1} more",
                string.Join(", ", places.Take(ShownPlaces)),
                places.Count - ShownPlaces
            ),
            var scope => scope.Text,
        };

    private async Task EditAsync(Credential? credential)
    {
        var parameters = new DialogParameters<CredentialDialog> { { d => d.Existing, credential } };
        var dialog = await Dialogs.ShowAsync<CredentialDialog>(
            credential is null ? T("Add credential") : T("Edit {0}", credential.Name),
            parameters
        );
        var result = await dialog.Result;
        await LoadAsync();
        if (result?.Data is Credential withNewKey)
        {
            StateHasChanged();
            await ShowPublicKeyAsync(withNewKey);
        }
    }

    private async Task ShowPublicKeyAsync(Credential credential)
    {
        var parameters = new DialogParameters<PublicKeyDialog> { { d => d.Credential, credential } };
        var dialog = await Dialogs.ShowAsync<PublicKeyDialog>(T("Public key of {0}", credential.Name), parameters);
        await dialog.Result;
    }

    private async Task DeleteAsync(Credential credential)
    {
        await Dialogs.ConfirmAsync(
            T("Delete {0}?", credential.Name),
            T("Delete credential"),
            () => Credentials.DeleteAsync(credential.Id, CancellationToken.None),
            null,
            T("Its secrets are deleted permanently. A credential that hosts use cannot be deleted.")
        );
        await LoadAsync();
    }
}
