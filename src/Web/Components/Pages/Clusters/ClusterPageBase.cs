using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>
/// A page of one cluster, with its markup inside of a <see cref="ClusterFrame"/>. It loads once: the layout makes a new page for each path.
/// </summary>
public abstract class ClusterPageBase : ReadingComponent
{
    [Inject]
    public required ClusterService Clusters { get; init; }

    [Inject]
    public required ClusterViews Views { get; init; }

    [Parameter]
    public Guid Id { get; set; }

    internal bool IsLoaded { get; private set; }

    internal bool Exists { get; private set; }

    /// <summary>The cluster as it was last seen. Use it only inside of the frame, and from <see cref="OnLoaded"/> on.</summary>
    internal Cluster Cluster { get; private set; } = null!;

    /// <summary>The members that exist, as far as the panel knows.</summary>
    internal IReadOnlyList<ClusterMember> Nodes => Views.Of(Id).Existing(Cluster.Spec);

    protected sealed override async Task OnInitializedAsync()
    {
        await ReadClusterAsync();
        if (!Exists)
        {
            IsLoaded = true;
            return;
        }

        OnLoaded();
        await OnLoadedAsync();
        IsLoaded = true;
        StateHasChanged();
        await OnShownAsync();
    }

    protected async Task ReadClusterAsync()
    {
        var found = await Clusters.FindAsync(Id, Leaving);
        (Exists, Cluster) = (found is not null, found ?? Cluster);
    }

    /// <summary>Fills the page's fields from the cluster.</summary>
    protected virtual void OnLoaded() { }

    /// <summary>Reads what else the page needs before it is shown.</summary>
    protected virtual Task OnLoadedAsync() => Task.CompletedTask;

    /// <summary>Reads what takes too long to wait for, such as hosts that may be unreachable.</summary>
    protected virtual Task OnShownAsync() => Task.CompletedTask;
}
