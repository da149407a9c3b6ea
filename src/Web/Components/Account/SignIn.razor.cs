using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Account;

public sealed partial class SignIn
{
    private string? _message;

    [Inject]
    internal IAccounts Accounts { get; init; } = default!;

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [CascadingParameter]
    public HttpContext? HttpContext { get; set; }

    [SupplyParameterFromForm(FormName = "login")]
    public InputModel? Input { get; set; }

    [SupplyParameterFromQuery]
    public string? ReturnUrl { get; set; }

    protected override void OnInitialized() => Input ??= new();

    private async Task SignInAsync()
    {
        var outcome = SignInOutcome.Refused;
        _message = T("Wrong user name or password.");
        try
        {
            outcome =
                string.IsNullOrWhiteSpace(Input!.UserName) || string.IsNullOrEmpty(Input.Password)
                    ? outcome
                    : await Accounts.SignInAsync(Input.UserName.Trim(), Input.Password);
        }
        catch (TooManyTriesException e)
        {
            _message = e.Reason.ToString();
        }

        if (outcome == SignInOutcome.SignedIn)
        {
            Navigation.NavigateTo(LocalPath.Of(ReturnUrl));
            return;
        }

        if (outcome == SignInOutcome.NeedsCode)
        {
            Navigation.NavigateTo($"/login/code?returnUrl={Uri.EscapeDataString(LocalPath.Of(ReturnUrl))}");
            return;
        }

        HttpContext!.Response.StatusCode = StatusCodes.Status400BadRequest;
        Input!.Password = null;
    }

    public sealed class InputModel
    {
        public string? UserName { get; set; }

        public string? Password { get; set; }
    }
}
