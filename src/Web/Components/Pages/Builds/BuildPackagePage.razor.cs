using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Builds;

public sealed partial class BuildPackagePage
{
    private const string Own = "own";
    private static readonly IReadOnlyList<Crumb> Crumbs = [new("Packages", "/packages")];

    private readonly FieldErrors _errors = new();
    private PackageSources? _sources;
    private string? _version;
    private string? _architecture;
    private string? _network = BuildRequest.Calico;
    private Dictionary<string, string>? _networkFiles = [];
    private Dictionary<string, string>? _addOnFiles = [];
    private bool _metrics;
    private bool _storage;
    private string? _images;
    private string? _versions;

    [Inject]
    public required BuildService Builds { get; init; }

    [Inject]
    public required PackageSourceService Sources { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    private bool CanBuild => _addOnFiles is not null && (_network != Own || _networkFiles is { Count: 1 });

    private bool HasFoldedError => (_errors["images"] ?? _errors["versions"]) is not null;

    private string From =>
        _sources!.Mirrors switch
        {
            [] => "upstream",
            [PackageSources.China] => "mirrors in mainland China",
            _ => "your own sources",
        };

    protected override async Task OnInitializedAsync()
    {
        _architecture = await Builds.UsualArchitectureAsync(CancellationToken.None);
        _sources = await Sources.ReadAsync(CancellationToken.None);
    }

    private async Task BuildAsync()
    {
        if (!CanBuild)
        {
            return;
        }

        var order = new BuildOrder(_version ?? "")
        {
            Architecture = _architecture,
            PodNetwork = _network == Own ? null : _network,
            PodNetworkManifest = _network == Own ? _networkFiles!.Values.Single() : null,
            AddOns = [.. new[] { _metrics ? BuildRequest.MetricsServer : null, _storage ? BuildRequest.LocalPath : null }.OfType<string>()],
            AddOnManifests = _addOnFiles!,
            Images = ListText.Words(_images),
            Versions = ListText.Words(_versions),
        };
        try
        {
            await Builds.StartAsync(order, CancellationToken.None);
            Navigation.NavigateTo("/packages");
        }
        catch (InvalidInputException e)
        {
            _errors.Set(e.Errors, "version", "podNetworkManifest", "addOnManifests", "images", "versions");
        }
        catch (RefusedException e)
        {
            _errors.SetGeneral(e.Message);
        }
    }
}
