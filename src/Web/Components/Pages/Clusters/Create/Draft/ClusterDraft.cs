using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>What the wizard keeps over a reload. It contains no secrets, and no free text in which one is likely.</summary>
internal sealed record ClusterDraft(ClusterRequest Request, HostIntake? Intake, Omitted Omitted)
{
    public PackageToBuild? ToBuild { get; init; }

    /// <summary>The packages from which the user could choose.</summary>
    public IReadOnlyList<Guid> Packages { get; init; } = [];

    public bool BacksUp { get; init; }

    public BackupSchedule? FileSchedule { get; init; }

    public bool IsProposal { get; init; }

    public bool HasChosenWorkloads { get; init; }

    public bool HasChosenHardening { get; init; }

    public IReadOnlyList<string> AcceptedCodes { get; init; } = [];

    public static ClusterDraft Of(CreateClusterModel model)
    {
        var (settings, intake) = (model.Request.Settings, model.Intake);
        var request = Copy(model.Request, Guid.Empty);
        request.Settings = settings with
        {
            KubeadmConfiguration = null,
            Patches = settings.Patches?.Select(p => p with { Text = "" }).ToList(),
            Files = settings.Files?.Select(f => f with { Content = new("") }).ToList(),
            Registries = settings.Registries?.Select(WithoutSecrets).ToList(),
            ImageProxy = settings.ImageProxy is { } proxy
                ? proxy with
                {
                    Password = null,
                    Url = HasLogin(proxy.Url) ? "" : proxy.Url,
                }
                : null,
        };
        var omitted =
            model.Omitted
            | When(intake?.HasSecrets, Omitted.Login)
            | When(intake?.HasInvalidLines(), Omitted.Lines)
            | When(!string.IsNullOrWhiteSpace(settings.KubeadmConfiguration), Omitted.Kubeadm)
            | When(settings.Patches?.Count > 0, Omitted.Patches)
            | When(request.Settings.ImageProxy != settings.ImageProxy, Omitted.Proxy)
            | When(settings.Files?.Count > 0, Omitted.Files)
            | When(settings.Registries?.Any(r => WithoutSecrets(r) != r), Omitted.Registries);
        var hosts = HostList.ValidPart(intake?.Text ?? "") is { Hosts.Count: > 0 } list ? list.ToText() : "";
        return new(request, intake is null ? null : intake with { Text = hosts, HasSecrets = false }, omitted)
        {
            ToBuild = model.ToBuild,
            Packages = [.. model.Packages.Select(p => p.Id)],
            BacksUp = model.BacksUp,
            FileSchedule = model.FileSchedule,
            IsProposal = model.IsProposal,
            HasChosenWorkloads = model.HasChosenWorkloads,
            HasChosenHardening = model.HasChosenHardening,
            AcceptedCodes = model.AcceptedCodes,
        };
    }

    /// <summary>Fills a model that has today's hosts and packages.</summary>
    public void Restore(CreateClusterModel model)
    {
        // A duplicated tab has the same draft, but must not create a cluster with the same ID.
        var request = Copy(Request, Guid.NewGuid());
        model.BeginWith(request, FileSchedule is null ? null : FileSchedule with { ClusterId = request.ClusterId });
        (model.ToBuild, model.BacksUp, model.AcceptedCodes) = (ToBuild, BacksUp, AcceptedCodes);
        (model.IsProposal, model.Omitted, model.HasChosenWorkloads) = (IsProposal, Omitted, HasChosenWorkloads);
        model.HasChosenHardening = HasChosenHardening;
        model.Intake = Intake is { Text.Length: > 0 } || (Omitted & Omitted.Hosts) != Omitted.None ? Intake : model.Intake;
        model.ChooseNewPackage(Packages);
    }

    private static Omitted When(bool? condition, Omitted part) => condition == true ? part : Omitted.None;

    private static ClusterRequest Copy(ClusterRequest request, Guid clusterId) =>
        new()
        {
            ClusterId = clusterId,
            Name = request.Name,
            PackageId = request.PackageId,
            AddOns = request.AddOns,
            WithoutAddOns = request.WithoutAddOns,
            Images = request.Images,
            MasterHostIds = request.MasterHostIds,
            WorkerHostIds = request.WorkerHostIds,
            Addresses = request.Addresses,
            Labels = request.Labels,
            CniManifest = request.CniManifest,
            Settings = request.Settings,
        };

    // The fields are not validated yet.
    private static Registry WithoutSecrets(Registry registry) =>
        registry with
        {
            Password = null,
            Host = HasLogin(registry.Host) ? "" : registry.Host,
            Mirrors = registry.Mirrors.Any(HasLogin) ? [.. registry.Mirrors.Where(m => !HasLogin(m))] : registry.Mirrors,
            Ca = registry.Ca?.Contains("PRIVATE KEY", StringComparison.Ordinal) == true ? null : registry.Ca,
        };

    private static bool HasLogin(string address) => address.AsSpan().ContainsAny('@', '?');
}
