namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A package to build.</summary>
/// <param name="Version">Kubernetes 1.24 or later: a patch such as 1.34.3, or 1.34 for its newest patch.</param>
/// <param name="Architecture">amd64 or arm64. Default: that of basedOn, or else of most hosts.</param>
/// <param name="BasedOn">ID of a package whose pod network, add-ons, additional images and programs the new one gets too.</param>
/// <param name="PodNetwork">calico, flannel or none. Default: that of basedOn, or else calico.</param>
/// <param name="PodNetworkManifest">Instead of podNetwork: the text of your own manifest.</param>
/// <param name="AddOns">More add-ons: traefik, metallb, metrics-server, local-path.</param>
/// <param name="AddOnManifests">The texts of your own add-ons, by name.</param>
/// <param name="Images">More images, each with a tag.</param>
/// <param name="Versions">Other versions of parts, such as runc=1.4.3, and tags of the images etcd, coredns and pause.</param>
/// <param name="WithoutAddOns">
/// The default add-ons to leave out: local-path, metrics-server. The build also leaves out one that its sources lack.
/// </param>
internal sealed record BuildBody(
    string? Version,
    string? Architecture,
    Guid? BasedOn,
    string? PodNetwork = null,
    string? PodNetworkManifest = null,
    IReadOnlyList<string?>? AddOns = null,
    IReadOnlyDictionary<string, string?>? AddOnManifests = null,
    IReadOnlyList<string?>? Images = null,
    IReadOnlyList<string?>? Versions = null,
    IReadOnlyList<string?>? WithoutAddOns = null
)
{
    public Core.Builds.BuildOrder ToOrder() =>
        new(Version ?? "")
        {
            Architecture = Architecture,
            BasedOn = BasedOn,
            PodNetwork = PodNetwork,
            PodNetworkManifest = PodNetworkManifest,
            AddOns = Texts(AddOns),
            WithoutAddOns = Texts(WithoutAddOns),
            AddOnManifests = AddOnManifests?.ToDictionary(a => a.Key, a => a.Value ?? "") ?? [],
            Images = Texts(Images),
            Versions = Texts(Versions),
        };

    /// <summary>A null in a list is refused like an empty text.</summary>
    public static IReadOnlyList<string> Texts(IReadOnlyList<string?>? list) => [.. (list ?? []).Select(t => t ?? "")];
}

/// <summary>A build of a package.</summary>
/// <param name="Id">ID of the build.</param>
/// <param name="Version">The requested version, and the patch when that is known.</param>
/// <param name="Architecture">The package's architecture.</param>
/// <param name="Status">How far it is.</param>
/// <param name="Parts">Number of files and images; 0 until it is known.</param>
/// <param name="FetchedParts">How many of them are downloaded and verified.</param>
/// <param name="Downloads">Its downloads so far.</param>
/// <param name="Problem">Why it has failed, or null.</param>
/// <param name="PackageId">ID of the registered package, or null.</param>
/// <param name="Warning">Names add-ons that the sources lack, and parts that may have newer patches. Null without either.</param>
internal sealed record BuildAnswer(
    Guid Id,
    string Version,
    string Architecture,
    BuildStatus Status,
    int Parts,
    int FetchedParts,
    IReadOnlyList<DownloadAnswer> Downloads,
    string? Problem,
    Guid? PackageId,
    string? Warning = null
);

/// <summary>A download of a build.</summary>
/// <param name="Name">The file or the image's layer.</param>
/// <param name="Received">Bytes so far.</param>
/// <param name="Size">All bytes; null if unknown.</param>
/// <param name="BytesPerSecond">Its speed.</param>
/// <param name="Problem">Why it waits, or null.</param>
internal sealed record DownloadAnswer(string Name, long Received, long? Size, long BytesPerSecond, string? Problem);

/// <summary>What has to be built before an upgrade.</summary>
/// <param name="Target">The minor version to upgrade to.</param>
/// <param name="Builds">The bodies for POST /packages/builds.</param>
internal sealed record MissingPackagesAnswer(string Target, IReadOnlyList<BuildBody> Builds)
{
    public static MissingPackagesAnswer Of(Core.Changes.MissingPackages missing) =>
        new(missing.Target, [.. missing.Orders.Select(o => new BuildBody(o.Version, o.Architecture, o.BasedOn))]);
}

/// <summary>How far a build is.</summary>
internal enum BuildStatus
{
    Queued,
    Fetching,
    Packing,
    Succeeded,
    Failed,
}
