using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>The fields of a record in a form.</summary>
/// <typeparam name="T">Type of the record.</typeparam>
public abstract class FieldsOf<T> : ComponentBase
{
    [Parameter, EditorRequired]
    public required T Value { get; set; }

    [Parameter]
    public EventCallback<T> ValueChanged { get; set; }

    protected Task SetAsync(T value) => ValueChanged.InvokeAsync(value);

    private protected static string? Filled(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;
}
