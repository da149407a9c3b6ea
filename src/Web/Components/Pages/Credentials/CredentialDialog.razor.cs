using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Credentials;

public sealed partial class CredentialDialog
{
    private const string NewKeyPair = "NewKeyPair";
    private readonly CredentialForm _form = new();
    private readonly FieldErrors _errors = new();
    private bool _replace = true;
    private bool _busy;

    [Inject]
    public required CredentialService Credentials { get; init; }

    /// <summary>Closes with the credential if its public key must be installed on hosts.</summary>
    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    /// <summary>The credential to change, or null for a new one.</summary>
    [Parameter]
    public Credential? Existing { get; set; }

    private string ScopeHint =>
        T(
            "Addresses, networks and DNS names of hosts that may use it. Adding other hosts requires an administrator, or the "
                + "secret again."
        ) + (Existing?.Scope is null ? " " + T("If empty, it gets the addresses of the first hosts that you add.") : "");

    private string StoredSecrets =>
        (Existing!.Kind, Existing.HasSudoPassword) switch
        {
            (CredentialKind.Password, false) => T("password"),
            (CredentialKind.Password, true) => T("password, sudo password"),
            (_, false) => T("private key"),
            (_, true) => T("private key, sudo password"),
        };

    protected override void OnInitialized()
    {
        if (Existing is not null)
        {
            (_form.Name, _form.User, _form.Kind, _replace) = (Existing.Name, Existing.User, Existing.Kind, false);
            _form.Scope = Existing.Scope?.Text;
        }
    }

    private void SetAuthentication(string? choice)
    {
        _form.CreatesKey = choice == NewKeyPair;
        _form.Kind = _form.CreatesKey ? CredentialKind.PrivateKey : Enum.Parse<CredentialKind>(choice!);
        (_form.Password, _form.PrivateKey, _form.Passphrase) = (null, null, null);
    }

    // Fields never show a secret again. Text that was entered before must not be saved from a field that looks empty.
    private void SetReplace(bool replace)
    {
        if (replace == _replace)
        {
            return;
        }

        _replace = replace;
        SetAuthentication(_form.Kind.ToString());
        _form.SudoPassword = null;
    }

    private async Task SaveAsync()
    {
        if (_busy)
        {
            return;
        }

        _busy = true;
        _errors.Clear();
        try
        {
            var stored = await StoreAsync();
            if (_form.CreatesKey)
            {
                Dialog.Close(stored);
            }
            else
            {
                Dialog.Close();
            }
        }
        catch (InvalidInputException e)
        {
            _errors.Set(e.Errors, "name", "user", "scope", "password", "privateKey", "passphrase", "sudoPassword");
        }
        catch (RefusedException e)
        {
            _errors.SetGeneral(e.Reason.ToString());
        }
        finally
        {
            _busy = false;
        }
    }

    private async Task<Credential> StoreAsync()
    {
        var scope = string.IsNullOrWhiteSpace(_form.Scope) ? null : CredentialScope.Parse(_form.Scope);
        var secrets = _replace ? _form.Secrets() : null;
        if (Existing is null)
        {
            return await Credentials.AddAsync(_form.Name, _form.User, _form.Kind, secrets!, scope, CancellationToken.None);
        }

        // A copy, so that the list stays unchanged if Core rejects the change.
        var changed = new Credential
        {
            Id = Existing.Id,
            Name = _form.Name.Trim(),
            User = _form.User.Trim(),
            Kind = _form.Kind,
            HasSudoPassword = Existing.HasSudoPassword,
            ChangedAt = Existing.ChangedAt,
            ChangedBy = Existing.ChangedBy,
            Scope = scope ?? (Existing.Scope is null ? null : CredentialScope.None),
            Version = Existing.Version,
        };
        await Credentials.UpdateAsync(changed, secrets, CancellationToken.None);
        return changed;
    }
}
