using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Packages;

public sealed partial class PackagesPage
{
    private IReadOnlyList<OfflinePackage>? _packages;

    [Inject]
    public required PackageService Packages { get; init; }

    [Inject]
    public required PackageRemoval Removal { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    protected override Task OnInitializedAsync() => LoadAsync();

    private async Task LoadAsync() => _packages = await Packages.ListAsync(Leaving);

    private async Task RegisterAsync()
    {
        var dialog = await Dialogs.ShowAsync<RegisterPackageDialog>(T("Register package"));
        await dialog.Result;
        await LoadAsync();
    }

    private async Task DeleteAsync(OfflinePackage package)
    {
        await Dialogs.ConfirmRemovalAsync(
            package.FileName,
            T("Remove package"),
            await Removal.FindDependentsAsync(package.Id, Leaving),
            force => Removal.RemoveAsync(package.Id, force, CancellationToken.None),
            T("The panel removes the package from its list. Its file is deleted, unless it was registered by its path.")
        );
        await LoadAsync();
    }
}
