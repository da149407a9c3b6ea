using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using Microsoft.AspNetCore.Components;
using QRCoder;

namespace ClusterPanel.Web.Components.Account;

public sealed partial class TwoFactor
{
    private TwoFactorStatus? _factor;
    private IReadOnlyList<string>? _codes;
    private string? _error;

    [Inject]
    internal IAccounts Accounts { get; init; } = default!;

    [Inject]
    internal IOwnPassword OwnPassword { get; init; } = default!;

    [CascadingParameter]
    public HttpContext? HttpContext { get; set; }

    [SupplyParameterFromForm]
    public InputModel? Input { get; set; }

    protected override async Task OnInitializedAsync()
    {
        Input ??= new();
        HttpContext!.Response.Headers.CacheControl = "no-store";
        _factor = await Accounts.HasPasswordAsync(HttpContext.User) ? await Accounts.TwoFactorAsync(HttpContext.User) : null;
    }

    private static string Picture(string address)
    {
        using var generator = new QRCodeGenerator();
        using var data = generator.CreateQrCode(address, QRCodeGenerator.ECCLevel.M);
        using var code = new SvgQRCode(data);
        return $"data:image/svg+xml;base64,{Convert.ToBase64String(Encoding.UTF8.GetBytes(code.GetGraphic(4)))}";
    }

    private async Task UseAsync()
    {
        var (user, input) = (HttpContext!.User, Input!);

        // Somebody else at an open browser could lock out its user with another authenticator.
        try
        {
            if (!await OwnPassword.ConfirmAsync(user, input.Password ?? ""))
            {
                _error = T("Wrong password.");
                return;
            }
        }
        catch (TooManyTriesException e)
        {
            _error = e.Reason.ToString();
            return;
        }

        _codes = await Accounts.EnableTwoFactorAsync(user, input.Code ?? "");
        _error = _codes is null ? T("Wrong code. Check the clock of your device, and enter the code that it shows now.") : null;
    }

    private async Task DropAsync()
    {
        try
        {
            _error = await Accounts.DisableTwoFactorAsync(HttpContext!.User, Input!.Password ?? "") ? null : T("Wrong password.");
        }
        catch (TooManyTriesException e)
        {
            _error = e.Reason.ToString();
        }

        if (_error is not null)
        {
            return;
        }

        _factor = await Accounts.TwoFactorAsync(HttpContext!.User);
        Input = new();
    }

    public sealed class InputModel
    {
        public string? Code { get; set; }

        public string? Password { get; set; }
    }
}
