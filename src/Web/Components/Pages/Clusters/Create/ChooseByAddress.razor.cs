using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Web.Components.Controls;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class ChooseByAddress
{
    private readonly FieldErrors _errors = new();
    private string? _text;
    private IReadOnlyList<string> _unknown = [];
    private IReadOnlyList<string> _refused = [];

    // The unknown hosts as a host list.
    private string _missing = "";

    private static string NoRoles => T("This list names no roles. Paste another installer's file, or a table with a column Role.");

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
                var missing = list?.Hosts.Where(h => _unknown.Contains(h.Host.Address))
                    ?? HostList.ValidPart(string.Join('\n', _unknown)).Hosts;
                _missing = new ListedCluster([.. missing.Select(h => h with { Role = role })]).ToText();
                Model.DropProposal();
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
        var missing = nodes.FindAll(h => h.In(Model.Inventory) is null);
        (_missing, _unknown) = (new ListedCluster(missing).ToText(), [.. missing.Select(h => h.Host.Address)]);
        ShowRefused(nodes.Select(h => h.In(Model.Hosts)).OfType<Host>());
    }

    private void ShowRefused(IEnumerable<Host> hosts) =>
        _refused = [
            .. hosts.Where(h => Model.NotEligible(h) is not null).Select(h => T("{0}: {1}.", Show.Host(h.Name), Model.NotEligible(h))),
        ];

    private Task AddAsync(string list)
    {
        Model.Intake = new() { Text = list };
        return OnChanged.InvokeAsync();
    }
}
