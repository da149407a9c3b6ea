using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Accounts;

public sealed partial class AccountsPage
{
    private IReadOnlyList<UserAccount>? _accounts;
    private string? _error;

    [Inject]
    public required AccountService Accounts { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    protected override Task OnInitializedAsync() => LoadAsync();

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
        await dialog.Result;
        await LoadAsync();
    }

    private async Task ChangeAsync(UserAccount account, Role role, bool blocked)
    {
        _error = null;
        try
        {
            await Accounts.ChangeAsync(account.Id, role, blocked, CancellationToken.None);
        }
        catch (RefusedException e)
        {
            _error = $"{account.Name}: {e.Reason}";
        }

        // Also after an error, so that the list shows the stored values again.
        _accounts = null;
        StateHasChanged();
        await LoadAsync();
    }

    private async Task SignOutAsync(UserAccount account)
    {
        await Dialogs.ConfirmAsync(
            T("Sign {0} out everywhere?", account.Name),
            T("Sign out"),
            () => Accounts.SignOutEverywhereAsync(account.Id, CancellationToken.None),
            null,
            T("All open pages of the account close, and its tokens are revoked.")
        );
        await LoadAsync();
    }

    private async Task DeleteAsync(UserAccount account)
    {
        await Dialogs.ConfirmAsync(
            T("Delete {0}?", account.Name),
            T("Delete account"),
            () => Accounts.DeleteAsync(account.Id, CancellationToken.None),
            account.Name,
            T("The account and its tokens are deleted. Its entries in the audit log stay.")
        );
        await LoadAsync();
    }
}
