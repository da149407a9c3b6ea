using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Account;

public sealed partial class SignInCode
{
    private string? _message;

    [Inject]
    internal IAccounts Accounts { get; init; } = default!;

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [CascadingParameter]
    public HttpContext? HttpContext { get; set; }

    [SupplyParameterFromForm(FormName = "code")]
    public InputModel? Input { get; set; }

    [SupplyParameterFromQuery]
    public string? ReturnUrl { get; set; }

    protected override void OnInitialized() => Input ??= new();

    private async Task SignInAsync()
    {
        var outcome = SignInOutcome.Refused;
        _message = T(
            "The code is wrong or was already used. Wait for the next one. If you entered your password some minutes ago, start over."
        );
        try
        {
            outcome = await Accounts.SignInWithCodeAsync(Input!.Code ?? "");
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

        HttpContext!.Response.StatusCode = StatusCodes.Status400BadRequest;
        Input!.Code = null;
    }

    public sealed class InputModel
    {
        public string? Code { get; set; }
    }
}
