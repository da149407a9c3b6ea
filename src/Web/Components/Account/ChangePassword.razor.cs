using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Account;

public sealed partial class ChangePassword
{
    private readonly FieldErrors _errors = new();
    private bool _done;
    private bool _hasPassword;

    [Inject]
    internal IAccounts Accounts { get; init; } = default!;

    [CascadingParameter]
    public HttpContext? HttpContext { get; set; }

    [SupplyParameterFromForm(FormName = "password")]
    public InputModel? Input { get; set; }

    protected override async Task OnInitializedAsync()
    {
        Input ??= new();
        _hasPassword = await Accounts.HasPasswordAsync(HttpContext!.User);
    }

    private async Task ChangeAsync()
    {
        if (string.IsNullOrEmpty(Input!.Password) || Input.Password != Input.Repeat)
        {
            ShowErrors([new FieldError("repeat", T("The new passwords are empty or do not match."))]);
            return;
        }

        IReadOnlyList<FieldError> errors;
        try
        {
            errors = await Accounts.ChangePasswordAsync(HttpContext!.User, Input.Current ?? "", Input.Password);
        }
        catch (TooManyTriesException e)
        {
            errors = [new("current", e.Reason)];
        }

        if (errors.Count > 0)
        {
            ShowErrors(errors);
            return;
        }

        _done = true;
    }

    private void ShowErrors(IReadOnlyList<FieldError> errors)
    {
        HttpContext!.Response.StatusCode = StatusCodes.Status400BadRequest;
        _errors.Set(errors);
    }

    public sealed class InputModel
    {
        public string? Current { get; set; }

        public string? Password { get; set; }

        public string? Repeat { get; set; }
    }
}
