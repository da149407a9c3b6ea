using System.Security.Claims;
using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Components.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace ClusterPanel.Web.Tests.Pages;

/// <summary>Asks for the password before an action that an unattended browser must not allow.</summary>
public sealed class ConfirmPasswordDialogTests : WebTestContext
{
    private readonly FakePassword _password = new();

    public ConfirmPasswordDialogTests() => Services.AddSingleton<IOwnPassword>(_password);

    [Fact]
    public async Task Password_WrongThenRight_SaysSoAndCloses()
    {
        var (dialogs, result) = await AskAsync();
        Assert.Contains("Adding an account requires your password", dialogs.Markup, StringComparison.Ordinal);

        Field(dialogs, "Your password").Change("guess");
        await ClickAsync(dialogs, "Confirm");
        Assert.Contains("Wrong password.", dialogs.Markup, StringComparison.Ordinal);
        Field(dialogs, "Your password").Change(FakePassword.Right);
        await ClickAsync(dialogs, "Confirm");

        Assert.False((await result)!.Canceled);
    }

    [Fact]
    public async Task Password_WrongTooOften_SaysHowLongToWait()
    {
        var (dialogs, _) = await AskAsync();
        _password.Wait = TimeSpan.FromSeconds(30);

        Field(dialogs, "Your password").Change(FakePassword.Right);
        await ClickAsync(dialogs, "Confirm");

        Assert.Contains(new TooManyTriesException(TimeSpan.FromSeconds(30)).Message, dialogs.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Account_OfAnIdentityProvider_SignsInThereAgainAndReturns()
    {
        _password.Exists = false;
        var navigation = Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo("/accounts");
        var (dialogs, _) = await AskAsync();

        await ClickAsync(dialogs, "Sign in again");

        Assert.EndsWith("/login/openid-connect?returnUrl=%2Faccounts&again=true", navigation.Uri, StringComparison.Ordinal);
    }

    private async Task<(IRenderedComponent<MudDialogProvider> Dialogs, Task<DialogResult?> Result)> AskAsync()
    {
        var dialogs = RenderDialogs();
        var parameters = new DialogParameters<ConfirmPasswordDialog> { { d => d.Act, "Adding an account" } };
        var dialog = await dialogs.InvokeAsync(() =>
            Services.GetRequiredService<IDialogService>().ShowAsync<ConfirmPasswordDialog>("Confirm your identity", parameters)
        );
        return (dialogs, dialog.Result);
    }

    private sealed class FakePassword : IOwnPassword
    {
        public const string Right = "correct horse battery";

        public bool Exists { get; set; } = true;

        public TimeSpan? Wait { get; set; }

        public Task<bool> ExistsAsync(ClaimsPrincipal user) => Task.FromResult(Exists);

        public Task<bool> ConfirmAsync(ClaimsPrincipal user, string password) =>
            Wait is { } wait ? throw new TooManyTriesException(wait) : Task.FromResult(password == Right);
    }
}
