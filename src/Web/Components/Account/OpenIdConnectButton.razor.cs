using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Account;

public sealed partial class OpenIdConnectButton
{
    private AuthenticationScheme? _scheme;

    [SupplyParameterFromQuery]
    public string? ReturnUrl { get; set; }

    [SupplyParameterFromQuery]
    public string? Refused { get; set; }

    private string Provider => _scheme!.DisplayName!;

    // Only fixed sentences, because anybody can write the address.
    private string? Reason =>
        Enum.TryParse<ExternalSignInOutcome>(Refused, out var outcome)
            ? outcome switch
            {
                ExternalSignInOutcome.Failed => T(
                    "{0} did not respond, refused the sign-in, or sent an invalid response. "
                        + "Try again. The panel's log has the details.",
                    Provider
                ),
                ExternalSignInOutcome.NoRole => T("{0} assigns you no role in this panel. Ask its administrator for one.", Provider),
                ExternalSignInOutcome.NameTaken => T(
                    "Another account in this panel already has your user name. Ask an administrator of the panel."
                ),
                ExternalSignInOutcome.NameUnusable => T(
                    "{0} sent no user name that the panel can use. Allowed are letters without accents, digits and -._@+.",
                    Provider
                ),
                ExternalSignInOutcome.Blocked => T("Your account is blocked. Ask an administrator of the panel."),
                _ => null,
            }
            : null;

    protected override async Task OnInitializedAsync() => _scheme = await Schemes.GetSchemeAsync(OpenIdConnectSignIn.Scheme);
}
