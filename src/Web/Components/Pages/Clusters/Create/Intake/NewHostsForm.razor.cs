using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Components.Pages.Credentials;
using ClusterPanel.Web.Components.Pages.Hosts;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>Adds pasted hosts to the inventory, with a stored credential or a new one.</summary>
public sealed partial class NewHostsForm
{
    private const int LongestName = 56;
    private readonly FieldErrors _errors = new();
    private readonly RepeatedSecrets _repeated = new();
    private CredentialForm _login = new();
    private IReadOnlyList<Credential> _credentials = [];
    private HostIntake _intake = null!;
    private string _text = "";
    private bool _busy;

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required CredentialService Credentials { get; init; }

    [Parameter]
    public EventCallback OnBack { get; set; }

    private Credential? Chosen => _credentials.FirstOrDefault(c => c.Id.ToString() == _intake.Credential);

    private bool HasKey => !string.IsNullOrWhiteSpace(_login.PrivateKey);

    private bool MayNeedSudo =>
        _intake.User != "root"
        || _login.SudoPassword is not null
        || HostList.ValidPart(_text).Hosts.Any(h => h.Host.User is not (null or "root"));

    protected override async Task OnInitializedAsync()
    {
        _intake = Model.Intake!;
        try
        {
            _text = HostList.WithoutPasswords(_intake.Text);
        }
        catch (InvalidInputException)
        {
            // An invalid file still has its passwords, which must not go back to the browser.
            _intake.Text = "";
        }

        _credentials = await Credentials.ListAsync(Leaving);
        _intake.Credential ??= _credentials is [var only] ? only.Id.ToString() : "";
    }

    protected override Task OnAfterRenderAsync(bool firstRender)
    {
        _intake.HasSecrets = _intake.AddedHosts is null && (_repeated.Entered ?? _login.Secrets()).All().Any();
        return base.OnAfterRenderAsync(firstRender);
    }

    // Fields never show a secret again, so none may stay behind one that looks empty.
    private void Choose(string? credential)
    {
        (_intake.Credential, _login) = (credential, new());
        _repeated.Clear();
    }

    private Task CancelAsync()
    {
        Model.Intake = null;
        Model.Omitted &= ~Omitted.Hosts;
        return OnChanged.InvokeAsync();
    }

    private async Task AddAsync()
    {
        if (_busy)
        {
            return;
        }

        _busy = true;
        _errors.Clear();
        try
        {
            var inventory = await Hosts.ListAsync(Leaving);
            Guid? bastion = Guid.TryParse(_intake.Bastion, out var id) ? id : null;
            var listed = HostList.ParseCluster(_intake.Text).Hosts;
            var unknown = listed.Where(h => h.In(inventory) is null).Select(h => h.Host with { BastionId = bastion }).ToList();
            var added = unknown.Count == 0 ? [] : await StoreAsync(unknown);
            Model.SetHosts([.. inventory, .. added]);
            (_intake.AddedHosts, _intake.HasSecrets) = ([.. added.Select(h => h.Id)], false);
            Model.Omitted &= ~Omitted.Hosts;
            await OnChanged.InvokeAsync();
        }
        catch (InvalidInputException e)
        {
            if (!_repeated.Require(Chosen, e))
            {
                _errors.Set(e.Errors, "list", "credentialId", "bastionId", "user", "password", "privateKey", "passphrase", "sudoPassword");
            }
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

    private async Task<IReadOnlyList<Host>> StoreAsync(List<NewHost> hosts)
    {
        if (Chosen is { } chosen)
        {
            return await Hosts.AddAsync(hosts, chosen.Id, _repeated.Entered, CancellationToken.None);
        }

        var user = _intake.User?.Trim() ?? "";
        _login.Kind = HasKey ? CredentialKind.PrivateKey : CredentialKind.Password;
        var name = await FreeNameAsync($"{user}@{hosts[0].Address}");
        var credential = await Credentials.AddAsync(name, user, _login.Kind, _login.Secrets(), null, CancellationToken.None);
        try
        {
            var added = await Hosts.AddAsync(hosts, credential.Id, null, CancellationToken.None);
            _intake.AddedCredential = credential.Id;
            return added;
        }
        catch (Exception e) when (e is InvalidInputException or RefusedException)
        {
            await Credentials.DeleteAsync(credential.Id, CancellationToken.None);
            throw;
        }
    }

    private async Task<string> FreeNameAsync(string wanted)
    {
        var name = wanted[..Math.Min(wanted.Length, LongestName)];
        var taken = (await Credentials.ListAsync(Leaving)).Select(c => c.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return Enumerable.Range(2, taken.Count).Select(n => $"{name} ({n})").Prepend(name).First(n => !taken.Contains(n));
    }
}
