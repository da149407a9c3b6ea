using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Controls;

/// <summary>A form field whose label, hint and error are linked for screen readers.</summary>
public abstract class FieldBase : ComponentBase
{
    /// <summary>The maximum length of a field's text. <c>fields.js</c> keeps the browser from inserting more.</summary>
    public const int MaxLength = 500_000;

    /// <summary>
    /// The longest message from a page. It contains the text twice, because Blazor adds the field's value to every event, and JSON needs up
    /// to six bytes for a character. A longer message ends the connection, and what was typed would be lost.
    /// </summary>
    public const int MaxMessageSize = (12 * MaxLength) + (32 * 1024);

    [Parameter, EditorRequired]
    public string Label { get; set; } = "";

    [Parameter]
    public string? Value { get; set; }

    [Parameter]
    public EventCallback<string?> ValueChanged { get; set; }

    /// <summary>The error, or null.</summary>
    [Parameter]
    public string? Error { get; set; }

    [Parameter]
    public string? Hint { get; set; }

    [Parameter]
    public bool Optional { get; set; }

    [Parameter]
    public bool Disabled { get; set; }

    /// <summary>Uses a monospace font, for addresses and keys.</summary>
    [Parameter]
    public bool Mono { get; set; }

    [Parameter]
    public string? Class { get; set; }

    /// <summary>True if the field takes the focus when it appears.</summary>
    [Parameter]
    public bool Focused { get; set; }

    /// <summary>The element that takes the focus.</summary>
    protected ElementReference Input { get; set; }

    protected string Id { get; } = $"f{Guid.NewGuid():N}";

    protected string? DescribedBy =>
        Error is not null ? $"{Id}-error"
        : Hint is not null ? $"{Id}-hint"
        : null;

    protected string? Invalid => Error is not null ? "true" : null;

    protected string InputClass => Mono ? "input mono" : "input";

    protected override Task OnAfterRenderAsync(bool firstRender) =>
        firstRender && Focused ? Input.FocusAsync().AsTask() : Task.CompletedTask;

    protected Task ChangeAsync(ChangeEventArgs e) => ValueChanged.InvokeAsync(e.Value?.ToString());
}
