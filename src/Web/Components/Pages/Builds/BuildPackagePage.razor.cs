using ClusterPanel.Builder.Parts;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Builds;

public sealed partial class BuildPackagePage
{
    private const string Own = "own";
    private const string Same = "same";

    private readonly FieldErrors _errors = new();
    private PackageSources? _sources;
    private OfflinePackage? _basis;
    private string? _version;
    private bool _isVersionProposed;
    private string? _architecture;
    private string? _network = BuildRequest.Calico;
    private Dictionary<string, string>? _networkFiles = [];
    private Dictionary<string, string>? _addOnFiles = [];
    private IReadOnlyList<string> _addOns = [];
    private string? _images;
    private string? _versions;

    [Inject]
    public required BuildService Builds { get; init; }

    [Inject]
    public required PackageSourceService Sources { get; init; }

    [Inject]
    public required NavigationManager Navigation { get; init; }

    [Inject]
    public required PackageService Packages { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    /// <summary>ID of a package to build again with more add-ons, or null.</summary>
    [SupplyParameterFromQuery]
    public string? BasedOn { get; set; }

    /// <summary>The version to offer instead of that of <see cref="BasedOn"/>, or null.</summary>
    [SupplyParameterFromQuery]
    public string? Version { get; set; }

    /// <summary>The add-ons and the pod network that get the builder's versions instead of those of <see cref="BasedOn"/>.</summary>
    [SupplyParameterFromQuery]
    public string[]? Renew { get; set; }

    private static IReadOnlyList<(string Name, string Text)> AddOns =>
        [
            (AddOn.MetricsServer, AddOn.MetricsServer),
            (AddOn.LocalPath, T("local-path storage")),
            (BuildRequest.Traefik, T("traefik gateway")),
            (AddOn.MetalLb, T("metallb for LoadBalancer Services")),
        ];

    // The build goes on without those of them that its sources lack.
    private IReadOnlyList<string> Defaults => _basis is null ? AddOn.Defaults : [];

    private bool CanBuild => _addOnFiles is not null && (_network != Own || _networkFiles is { Count: 1 });

    private bool HasFoldedError => (_errors["images"] ?? _errors["versions"]) is not null;

    private string From =>
        _sources!.Mirrors switch
        {
            [] => T("Downloads from upstream."),
            [PackageSources.China] => T("Downloads from mirrors in mainland China."),
            _ => T("Downloads from your own sources."),
        };

    protected override async Task OnInitializedAsync()
    {
        _architecture = await Builds.UsualArchitectureAsync(Leaving);
        if (Guid.TryParse(BasedOn, out var id) && await Packages.FindAsync(id, Leaving) is { } basis)
        {
            (_basis, _version, _architecture, _network) = (
                basis,
                basis.Manifest.Version.ToString()[1..],
                basis.Manifest.Architecture,
                Same
            );
        }

        var renewed = Renew ?? [];
        _network = renewed.FirstOrDefault(name => name is BuildRequest.Calico or BuildRequest.Flannel) ?? _network;
        _addOns = [.. BuildRequest.KnownAddOns.Intersect([.. renewed, .. Defaults])];
        _isVersionProposed = Version is null && _basis is null;
        _version = Version ?? _version ?? ProposedVersion.For(_network, Time);
        _sources = await Sources.ReadAsync(Leaving);
    }

    private void ChooseAddOn(string name, bool isChosen) => _addOns = [.. isChosen ? _addOns.Union([name]) : _addOns.Except([name])];

    private void ChooseVersion(string? version)
    {
        _version = version;
        _isVersionProposed = false;
    }

    // A version that the user has not chosen follows the pod network.
    private void ChooseNetwork(string? network)
    {
        if (_isVersionProposed)
        {
            _version = ProposedVersion.For(network, Time);
        }

        _network = network;
        _networkFiles = [];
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
            BasedOn = _basis?.Id,
            PodNetwork = _network is Own or Same ? null : _network,
            PodNetworkManifest = _network == Own ? _networkFiles!.Values.Single() : null,
            AddOns = [.. _addOns.Except(Defaults)],
            WithoutAddOns = [.. Defaults.Except(_addOns).Except(_addOnFiles!.Keys)],
            AddOnManifests = _addOnFiles,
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
            _errors.SetGeneral(e.Reason.ToString());
        }
    }
}
