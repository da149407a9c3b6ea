using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>The secrets of a credential, which a user must enter again for hosts outside its scope.</summary>
public sealed class RepeatedSecrets
{
    /// <summary>The credential, or null while no secret is required.</summary>
    public Credential? Credential { get; private set; }

    /// <summary>Why its secrets are required.</summary>
    public string? Reason { get; private set; }

    public string? Password { get; set; }

    public string? PrivateKey { get; set; }

    public string? SudoPassword { get; set; }

    /// <summary>The entered secrets, or null while none is required.</summary>
    public CredentialSecrets? Entered =>
        Credential is null
            ? null
            : new()
            {
                Password = Password,
                PrivateKey = PrivateKey,
                SudoPassword = SudoPassword,
            };

    /// <summary>Shows the fields if the request was refused because the secrets were missing.</summary>
    /// <returns>False if it was refused for another reason.</returns>
    public bool Require(Credential? credential, InvalidInputException e)
    {
        if (credential is null || Entered?.All().Any() == true || e.Errors is not [{ Field: "password" or "privateKey" }])
        {
            return false;
        }

        (Credential, Reason) = (credential, e.Reason.ToString());
        return true;
    }

    /// <summary>Forgets everything. A secret that was entered for one credential must not be used for another one.</summary>
    public void Clear() => (Credential, Reason, Password, PrivateKey, SudoPassword) = (null, null, null, null, null);
}
