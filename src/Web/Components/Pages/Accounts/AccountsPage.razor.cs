using ClusterPanel.Core.Access;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Languages;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Accounts;

public sealed partial class AccountsPage
{
    private IReadOnlyList<UserAccount>? _accounts;
    private string? _ownId;

    [Inject]
    public required AccountService Accounts { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    public required IAccess Access { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    protected override async Task OnInitializedAsync()
    {
        _ownId = (await Access.RequireAsync(Role.Administrator, Leaving)).Id;
        await LoadAsync();
    }

    private async Task LoadAsync() => _accounts = await Accounts.ListAsync(Leaving);

    private static StatusStyle Style(UserAccount account) =>
        account.Blocked
            ? new(T("Blocked"), Icons.Material.Filled.Block, Severity.Error)
            : new(T("Active"), Icons.Material.Filled.CheckCircle, Severity.Success);

    private async Task AddAsync()
    {
        var dialog = await Dialogs.ShowAsync<AccountDialog>(T("Add account"));
        await dialog.Result;
        await LoadAsync();
    }

    private async Task SetPasswordAsync(UserAccount account)
    {
        var parameters = new DialogParameters<AccountDialog> { { d => d.Account, account } };
        var dialog = await Dialogs.ShowAsync<AccountDialog>(T("Set password of {0}", account.Name), parameters);
        await ContinueAsync(account, isChanged: await dialog.Result is { Canceled: false });
    }

    private Task ChangeRoleAsync(UserAccount account, Role role) =>
        ConfirmAsync(
            account,
            T("Change the role of {0} to {1}?", account.Name, RoleName.Of(role)),
            T("Change role"),
            () => Accounts.ChangeAsync(account.Id, role, null, CancellationToken.None),
            T("The account must sign in again. With a lower role than before, its personal kubeconfigs are revoked.")
        );

    private Task BlockAsync(UserAccount account) =>
        ConfirmAsync(
            account,
            T("Block {0}?", account.Name),
            T("Block account"),
            () => Accounts.ChangeAsync(account.Id, null, true, CancellationToken.None),
            T("The account can no longer sign in. Its tokens and personal kubeconfigs are revoked for good.")
        );

    private Task UnblockAsync(UserAccount account) =>
        ConfirmAsync(
            account,
            T("Unblock {0}?", account.Name),
            T("Unblock account"),
            () => Accounts.ChangeAsync(account.Id, null, false, CancellationToken.None),
            T("The account can sign in again, and has its role and grants. Its earlier tokens and kubeconfigs stay revoked.")
        );

    private Task SignOutAsync(UserAccount account) =>
        ConfirmAsync(
            account,
            T("Sign {0} out everywhere?", account.Name),
            T("Sign out"),
            () => Accounts.SignOutEverywhereAsync(account.Id, CancellationToken.None),
            T("All open pages of the account close, and its tokens and personal kubeconfigs are revoked.")
        );

    private Task DeleteAsync(UserAccount account) =>
        ConfirmAsync(
            account,
            T("Delete {0}?", account.Name),
            T("Delete account"),
            () => Accounts.DeleteAsync(account.Id, CancellationToken.None),
            T("The account and its tokens are deleted, and its personal kubeconfigs are revoked. Its entries in the audit log stay."),
            account.Name
        );

    private async Task ConfirmAsync(UserAccount account, string title, string action, Func<Task> change, string effect, string? name = null)
    {
        string[] lines = account.Id == _ownId ? [effect, T("This is your own account, so you are signed out.")] : [effect];
        await ContinueAsync(account, await Dialogs.ConfirmAsync(title, action, change, name, lines));
    }

    private async Task ContinueAsync(UserAccount account, bool isChanged)
    {
        if (isChanged && account.Id == _ownId)
        {
            Navigation.NavigateTo("/login", forceLoad: true);
            return;
        }

        // Rendered anew, so that a list of roles shows the stored one again.
        _accounts = null;
        StateHasChanged();
        await LoadAsync();
    }
}
