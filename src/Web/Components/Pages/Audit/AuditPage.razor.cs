using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Audit;

public sealed partial class AuditPage
{
    private const int PageSize = 100;
    private List<AuditEntry>? _entries;
    private string? _shown;
    private string? _error;
    private bool _more;

    [Inject]
    public required AuditService Audit { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    /// <summary>The text to search for.</summary>
    [SupplyParameterFromQuery]
    public string? Q { get; set; }

    protected override async Task OnParametersSetAsync()
    {
        if (_entries is null || _shown != Q)
        {
            (_entries, _shown, _error) = (null, Q, null);
            try
            {
                Take(await Audit.ReadAsync(new AuditQuery(PageSize, null, Q), Leaving));
            }
            catch (InvalidInputException e)
            {
                (_entries, _more, _error) = ([], false, e.Reason.ToString());
            }
        }
    }

    private async Task OlderAsync() => Take(await Audit.ReadAsync(new AuditQuery(PageSize, _entries![^1].Number, Q), Leaving));

    private void Take(IReadOnlyList<AuditEntry> part)
    {
        (_entries ??= []).AddRange(part);
        _more = part.Count == PageSize;
    }

    private void Filter(string? text) =>
        Navigation.NavigateTo(
            Navigation.GetUriWithQueryParameter("q", string.IsNullOrWhiteSpace(text) ? null : text.Trim()),
            replace: true
        );
}
