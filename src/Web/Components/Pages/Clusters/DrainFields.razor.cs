using System.Globalization;
using ClusterPanel.Core.Steps;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>Options for draining the nodes that leave.</summary>
public sealed partial class DrainFields
{
    private string? _minutes = new DrainOptions().Minutes.ToString(CultureInfo.InvariantCulture);
    private string? _error;
    private bool _force;

    /// <summary>Called after each change, with null if a field is invalid.</summary>
    [Parameter]
    [EditorRequired]
    public EventCallback<DrainOptions?> OnChange { get; set; }

    /// <summary>The page's error about the timeout, or null.</summary>
    [Parameter]
    public string? Error { get; set; }

    private Task SetMinutesAsync(string? text)
    {
        _minutes = text;
        return ReportAsync();
    }

    private Task SetForceAsync(bool force)
    {
        _force = force;
        return ReportAsync();
    }

    private Task ReportAsync()
    {
        var readable = int.TryParse(_minutes, NumberStyles.None, CultureInfo.InvariantCulture, out var minutes);
        _error = readable ? null : T("Enter whole minutes, for example 5.");
        return OnChange.InvokeAsync(readable ? new DrainOptions(minutes, _force) : null);
    }
}
