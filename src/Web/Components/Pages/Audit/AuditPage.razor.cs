using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Languages;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Audit;

public sealed partial class AuditPage
{
    private const int PageSize = 50;
    private List<AuditEntry>? _entries;
    private AuditQuery? _shown;
    private string? _error;
    private bool _more;

    [Inject]
    public required AuditService Audit { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    /// <summary>The text to search for.</summary>
    [SupplyParameterFromQuery]
    public string? Q { get; set; }

    /// <summary>The first day.</summary>
    [SupplyParameterFromQuery]
    public string? From { get; set; }

    /// <summary>The last day.</summary>
    [SupplyParameterFromQuery]
    public string? To { get; set; }

    protected override async Task OnParametersSetAsync()
    {
        var query = new AuditQuery(PageSize, null, Q, Reader.StartOfDay(From), Reader.StartOfDay(To, daysLater: 1));
        if (_shown != query)
        {
            (_entries, _shown, _error) = (null, query, null);
            try
            {
                await LoadAsync();
            }
            catch (InvalidInputException e)
            {
                (_entries, _more, _error) = ([], false, e.Reason.ToString());
            }
        }
    }

    private async Task LoadAsync()
    {
        var query = Next();
        var part = await Audit.ReadAsync(query, Leaving);

        // A date changes with every key, so the answer to an earlier one can come last.
        if (query == Next())
        {
            (_entries ??= []).AddRange(part);
            _more = part.Count == PageSize;
        }

        AuditQuery Next() => _shown! with { Before = _entries?.LastOrDefault()?.Number };
    }

    private void Filter(string name, string? text) =>
        Navigation.NavigateTo(
            Navigation.GetUriWithQueryParameter(name, string.IsNullOrWhiteSpace(text) ? null : text.Trim()),
            replace: true
        );
}
