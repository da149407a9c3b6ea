using System.Globalization;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class NodesStep
{
    /// <summary>Names of this step's fields in errors.</summary>
    public static readonly string[] Fields = ["masters", "workers", "addresses", "labels"];

    [Parameter, EditorRequired]
    public required CreateClusterModel Model { get; set; }

    /// <summary>Called when the selection of hosts has changed.</summary>
    [Parameter]
    public EventCallback OnChanged { get; set; }

    private List<Guid> Masters => Model.Request.MasterHostIds;

    private List<Guid> Workers => Model.Request.WorkerHostIds;

    private IReadOnlyList<Host> Eligible => [.. Model.Hosts.Where(h => Model.NotEligible(h) is null)];

    private int SuggestedMasters => Eligible.Count >= 3 ? 3 : 1;

    private string Suggestion =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Suggest: {SuggestedMasters} {(SuggestedMasters == 1 ? "master" : "masters")}, the rest workers"
        );

    private string? Advice => MasterCount.Advice(Masters.Count)?.ToString();

    // Through this component, because it shows the number of selected hosts.
    private Task ChangedAsync() => OnChanged.InvokeAsync();

    private Task SuggestAsync()
    {
        (Model.Request.MasterHostIds, Model.Request.WorkerHostIds) = (
            [.. Eligible.Take(SuggestedMasters).Select(h => h.Id)],
            [.. Eligible.Skip(SuggestedMasters).Select(h => h.Id)]
        );
        return OnChanged.InvokeAsync();
    }

    private Task ClearAsync()
    {
        Masters.Clear();
        Workers.Clear();
        return OnChanged.InvokeAsync();
    }
}
