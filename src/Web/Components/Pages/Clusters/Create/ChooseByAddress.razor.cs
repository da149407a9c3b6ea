using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Components.Pages.Hosts;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class ChooseByAddress
{
    private const string NoRoles = "This list names no roles. Paste another installer's file, or a table with a column Role.";

    private readonly FieldErrors _errors = new();
    private string? _text;
    private IReadOnlyList<string> _unknown = [];
    private IReadOnlyList<string> _refused = [];
    private ListedCluster? _missing;

    [Inject]
    public required HostService Hosts { get; init; }

    [Inject]
    public required IDialogService Dialogs { get; init; }

    [Parameter, EditorRequired]
    public required CreateClusterModel Model { get; set; }

    /// <summary>Called when the selection or the inventory has changed.</summary>
    [Parameter]
    public EventCallback OnChanged { get; set; }

    protected override void OnInitialized()
    {
        if (Model.List is { } list)
        {
            ShowSkipped(list);
        }
    }

    // Without a role, each host gets the one that the list names.
    private async Task ChooseAsync(NodeRole? role)
    {
        _errors.Clear();
        try
        {
            var list = HostChoice.AsList(_text ?? "");
            if (role is null)
            {
                Use(list is { HasOnlyHosts: false } ? list : throw new InvalidInputException("addresses", NoRoles));
            }
            else
            {
                (var found, _unknown) = HostChoice.Find(_text, Model.Inventory, role);
                _missing = list is null ? null : new([.. list.Hosts.Where(h => _unknown.Contains(h.Host.Address))]);
                ShowRefused(found);
                foreach (var host in found.Where(h => Model.NotEligible(h) is null))
                {
                    Model.Choose(host.Id, role);
                }
            }
        }
        catch (InvalidInputException e)
        {
            _errors.Set(e.Errors, "addresses");
        }

        await OnChanged.InvokeAsync();
    }

    private void Use(ListedCluster list)
    {
        Model.Use(list);
        ShowSkipped(list);
    }

    // A file also lists the nodes that the cluster has already. They need no warning.
    private void ShowSkipped(ListedCluster list)
    {
        var nodes = list.Hosts.Where(h => h.Role is not null).ToList();
        _missing = new(nodes.FindAll(h => h.In(Model.Inventory) is null));
        _unknown = [.. _missing.Hosts.Select(h => h.Host.Address)];
        ShowRefused(nodes.Select(h => h.In(Model.Hosts)).OfType<Host>());
    }

    private void ShowRefused(IEnumerable<Host> hosts) =>
        _refused = [.. hosts.Where(h => Model.NotEligible(h) is not null).Select(h => $"{h.Name}: {Model.NotEligible(h)}.")];

    private async Task AddAsync()
    {
        // The names are suggestions: the user can edit them in the dialog.
        var lines = _unknown.Select(u => $"{HostList.NameOf(u)} {u}");
        var added = await Dialogs.AddHostsAsync(_missing?.ToText() ?? string.Join('\n', lines), LoadAsync);
        await LoadAsync();
        if (!added.HasOnlyHosts)
        {
            Use(Model.List is { } list ? added.And(list) : added);
            await OnChanged.InvokeAsync();
        }
    }

    private async Task LoadAsync()
    {
        Model.SetHosts(await Hosts.ListAsync(Leaving));
        (_unknown, _refused) = ([], []);
        await OnChanged.InvokeAsync();
    }
}
