using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>The fields of a record in a form.</summary>
/// <typeparam name="TValue">Type of the record.</typeparam>
public abstract class FieldsOf<TValue> : ComponentBase
{
    [Parameter, EditorRequired]
    public required TValue Value { get; set; }

    [Parameter]
    public EventCallback<TValue> ValueChanged { get; set; }

    protected Task SetAsync(TValue value) => ValueChanged.InvokeAsync(value);

    private protected static string? Filled(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;
}
