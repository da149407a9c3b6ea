using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Hosts;

public sealed partial class AddHostsDialog
{
    internal const string Example = "master1 10.0.0.11\nmaster2 10.0.0.12\nworker1 10.0.0.21:2222 admin";

    private readonly FieldErrors _errors = new();
    private readonly RepeatedSecrets _secrets = new();
    private IReadOnlyList<Credential>? _credentials;
    private IReadOnlyList<Host> _bastions = [];
    private string? _text;
    private string? _network;
    private string? _credential;
    private string? _bastion;
    private bool _busy;
    private bool _isScanning;
    private bool _canSeparate;

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required HostScanService Scans { get; init; }

    [Inject]
    public required CredentialService Credentials { get; init; }

    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    /// <summary>The initial text of the list.</summary>
    [Parameter]
    public string? Text { get; set; }

    /// <summary>A host that was just added from the same list, or null. The others probably have its credential and bastion.</summary>
    [Parameter]
    public Host? Previous { get; set; }

    private Credential? Chosen => _credentials?.FirstOrDefault(c => c.Id.ToString() == _credential);

    private static string ListHint =>
        T(
            "One per line: name address[:port] [user]. Tables from spreadsheets work too, with a header row if they have other columns. "
                + "A range adds several hosts: web1 10.0.0.21-10.0.0.25."
        );

    protected override async Task OnInitializedAsync()
    {
        _text = Text;
        _credentials = await Credentials.ListAsync(Leaving);
        _credential = _credentials.Count == 1 ? _credentials[0].Id.ToString() : Previous?.CredentialId.ToString() ?? "";
        _bastions = [.. (await Hosts.ListAsync(Leaving)).Where(h => h.CanBeBastion)];
        _bastion = Previous?.BastionId?.ToString();
    }

    private void Choose(string? credential)
    {
        _credential = credential;
        _secrets.Clear();
    }

    private async Task ReadFileAsync(InputFileChangeEventArgs e)
    {
        if (e.FileCount == 0)
        {
            return;
        }

        _errors.Clear();
        try
        {
            AddLines("file", HostList.WithoutPasswords(await HostListFile.ReadAsync(e.File)));
        }
        catch (InvalidInputException problem)
        {
            _errors.Set([.. problem.Errors.Select(p => p with { Field = "file" })]);
        }
    }

    private async Task ScanAsync()
    {
        if (_busy)
        {
            return;
        }

        (_busy, _isScanning) = (true, true);
        _errors.Clear();
        try
        {
            var found = await Scans.ScanAsync(_network, Leaving);
            AddLines(
                "network",
                found.Count > 0
                    ? string.Join('\n', found)
                    : throw new InvalidInputException("network", T("The panel found no SSH server there that is not in the inventory."))
            );
        }
        catch (InvalidInputException e)
        {
            _errors.Set(e.Errors);
        }
        catch (RefusedException e)
        {
            _errors.SetGeneral(e.Reason.ToString());
        }
        finally
        {
            (_busy, _isScanning) = (false, false);
        }
    }

    // New lines go to the field, where the user sees them and can change them.
    private void AddLines(string source, string lines)
    {
        var text = string.IsNullOrWhiteSpace(_text) ? lines : $"{HostList.WithoutPasswords(_text).TrimEnd()}\n{lines}";
        _text =
            text.Length <= FieldBase.MaxLength
                ? text
                : throw new InvalidInputException(source, T("The list would be too long. Add the hosts in several steps."));
    }

    private async Task AddAsync(bool onlyValid)
    {
        if (_busy)
        {
            return;
        }

        _busy = true;
        _errors.Clear();
        try
        {
            var (hosts, rest) = onlyValid ? await SeparateAsync() : (HostList.Parse(_text ?? ""), "");
            var credential = Guid.TryParse(_credential, out var id) ? id : Guid.Empty;
            Guid? bastion = Guid.TryParse(_bastion, out var bastionId) ? bastionId : null;
            var added = await Hosts.AddAsync(
                [.. hosts.Select(h => h with { BastionId = bastion })],
                credential,
                _secrets.Entered,
                CancellationToken.None
            );
            Dialog.Close(new AddedHosts(added, rest, HostList.ValidPart(_text ?? "")));
        }
        catch (InvalidInputException e)
        {
            if (!_secrets.Require(Chosen, e))
            {
                _errors.Set(e.Errors, "list", "credentialId", "bastionId", "password", "privateKey", "sudoPassword");
                _canSeparate = _errors["list"] is not null && HostList.ValidPart(_text ?? "").Hosts.Count > 0;
            }
        }
        catch (RefusedException e)
        {
            _errors.SetGeneral(e.Reason.ToString());
            _canSeparate = e is ConflictException && HostList.ValidPart(_text ?? "").Hosts.Count > 1;
        }
        finally
        {
            _busy = false;
        }
    }

    private async Task<(IReadOnlyList<NewHost> Hosts, string Refused)> SeparateAsync()
    {
        var (hosts, rest) = HostList.Separate(_text ?? "", await Hosts.ListAsync(CancellationToken.None));
        return hosts.Count > 0 ? (hosts, rest) : throw new InvalidInputException("list", T("None of these hosts can be added."));
    }
}
