using ClusterPanel.Web.Accounts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.JSInterop;
using MudBlazor;

namespace ClusterPanel.Web.Components.Layout;

public sealed partial class MainLayout : IDisposable
{
    private bool _dark;
    private bool _navigationOpen = true;
    private ErrorBoundary? _boundary;

    [Inject]
    public required IJSRuntime Js { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Inject]
    internal PageConfirmation Confirmation { get; init; } = default!;

    /// <summary>The theme of the first paint, or null if the browser followed the system's setting.</summary>
    [CascadingParameter(Name = "Theme")]
    public string? Theme { get; set; }

    public void Dispose() => Navigation.LocationChanged -= OnLocationChanged;

    protected override void OnInitialized()
    {
        _dark = Theme == ThemeChoice.Dark;
        Navigation.LocationChanged += OnLocationChanged;
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            Confirmation.Ask = AskForPasswordAsync;
        }

        if (firstRender && Theme is null)
        {
            _dark = await Js.InvokeAsync<string>("clusterPanelTheme.get") == ThemeChoice.Dark;
            StateHasChanged();
        }
    }

    private async Task<bool> AskForPasswordAsync(string act)
    {
        var dialog = await Dialogs.ShowAsync<ConfirmPasswordDialog>(
            T("Confirm your identity"),
            new DialogParameters<ConfirmPasswordDialog> { { d => d.Act, act } }
        );
        return await dialog.Result is { Canceled: false };
    }

    private void ToggleNavigation() => _navigationOpen = !_navigationOpen;

    private async Task ToggleThemeAsync()
    {
        _dark = !_dark;
        await Js.InvokeVoidAsync("clusterPanelTheme.set", _dark ? ThemeChoice.Dark : ThemeChoice.Light);
    }

    private void OnLocationChanged(object? sender, LocationChangedEventArgs e) => _boundary?.Recover();
}
