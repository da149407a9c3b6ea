using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class MaintainNodesPage
{
    private const string Never = "never";
    private const string IfNeeded = "needed";
    private const string Always = "always";

    private static string Lead =>
        T("Drains nodes, runs a command on their hosts, or restarts them. Each node must be Ready again before the next one starts.");

    private static string CommandHint =>
        T(
            "Runs as root with /bin/sh, once on each host. The plan and the audit log show it, so it must not contain secrets. "
                + "At most {0} characters.",
            CommandOptions.MaxCharacters
        );

    private static string RestartHint =>
        T("Some updates need a restart, for example those of the kernel. Nodes are uncordoned afterwards.");

    private readonly HashSet<Guid> _hosts = [];
    private readonly FieldErrors _errors = new();
    private MaintainNodes? _change;
    private DrainOptions? _drain = new();
    private string? _command;
    private string? _minutes = new CommandOptions("").Minutes.ToString(CultureInfo.InvariantCulture);
    private string? _restart = Never;
    private string? _width = "1";
    private string? _unavailable;
    private bool _drains = true;

    /// <summary>Nodes that are selected initially.</summary>
    [SupplyParameterFromQuery(Name = "host")]
    public Guid[]? Hosts { get; set; }

    /// <summary>The nodes that are selected initially, as a <see cref="NodeSelection"/>.</summary>
    [SupplyParameterFromQuery]
    public string? Selected { get; set; }

    protected override void OnLoaded()
    {
        var all = Nodes.Select(m => m.HostId);
        _hosts.UnionWith(Nodes.Count == 1 ? all : all.Intersect([.. Hosts ?? [], .. NodeSelection.Read(Selected, Cluster)]));
    }

    // The plan and the errors on the page are for the previous values.
    private void Set<TValue>(ref TValue field, TValue value)
    {
        (field, _change) = (value, null);
        _errors.Clear();
    }

    private void Choose(Guid host, ChangeEventArgs e)
    {
        _hosts.Choose(host, e);
        _change = null;
    }

    private void ChooseAll(ChangeEventArgs e)
    {
        _hosts.Clear();
        _hosts.UnionWith(e.Value is true ? Nodes.Select(m => m.HostId) : []);
        _change = null;
    }

    // The fields of the drain begin with their defaults again.
    private void ChooseDrain(ChangeEventArgs e)
    {
        Set(ref _drains, e.Value is true);
        _drain = _drains ? _drain : new DrainOptions();
    }

    private void SetDrain(DrainOptions? drain) => Set(ref _drain, drain);

    private void Plan()
    {
        var errors = new List<FieldError>();
        var width = WholeNumber.Read("workersAtOnce", _width, errors);
        var unavailable = WholeNumber.ReadOptional("maxUnavailable", _unavailable, errors);
        var command = string.IsNullOrWhiteSpace(_command)
            ? null
            : new CommandOptions(_command, WholeNumber.Read("commandMinutes", _minutes, errors));
        _errors.Set(errors);
        if (!_errors.Any)
        {
            var restart = _restart == Never ? null : new RestartOptions(_restart == IfNeeded);
            _change = new MaintainNodes(
                Id,
                [.. _hosts],
                new MaintenanceWork(_drains ? _drain : null, command, restart),
                width,
                unavailable
            );
        }
    }
}
