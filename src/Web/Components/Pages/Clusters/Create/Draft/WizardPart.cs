using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>A component that edits the model. Every edit renders it, so that is when the draft is saved.</summary>
public abstract class WizardPart : ReadingComponent
{
    [Parameter, EditorRequired]
    public required CreateClusterModel Model { get; set; }

    /// <summary>Called after a change that the surrounding page shows too.</summary>
    [Parameter]
    public EventCallback OnChanged { get; set; }

    /// <summary>Null on pages without a draft.</summary>
    [CascadingParameter]
    internal DraftStore? Drafts { get; set; }

    protected override Task OnAfterRenderAsync(bool firstRender) => Drafts?.SaveAsync(Model) ?? Task.CompletedTask;
}
