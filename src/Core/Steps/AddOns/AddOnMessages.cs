using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences about add-ons.</summary>
internal static class AddOnMessages
{
    private static readonly MessageCatalog Texts = new(nameof(AddOnMessages));

    public static Message IngressesRedirect(IEnumerable<string> names, int count) => Texts.Get([names, count]);

    public static Message ReadIngresses => Texts.Get();

    public static Message CheckRunning => Texts.Get();
    public static Message Running => Texts.Get();
    public static Message WhyNotRunning => Texts.Get();
    public static Message NoneChosen => Texts.Get();
    public static Message NoWorker => Texts.Get();
    public static Message NoNetwork => Texts.Get();
    public static Message Overwrites => Texts.Get();

    public static Message Apply(AddOnOptions addOn) =>
        Texts.Get([addOn.Name, addOn.Overwrite ? Texts.Variant("Overwrite") : Texts.Variant("Stop")]);

    public static Message Stage(AddOn addOn) => Texts.Get([addOn.Name]);

    public static Message Plan(IEnumerable<AddOn> addOns, ClusterSpec spec) => Texts.Get([Names(addOns), spec.Name]);

    public static Message NotInPackage(OfflinePackage package) =>
        Texts.Get([
            package.FileName,
            package.Manifest.AddOns.Count == 0 ? Texts.Variant("None") : Texts.Variant("Only", [Names(package.Manifest.AddOns)]),
        ]);

    public static Message PackageUnfit(ClusterSpec spec) => Texts.Get([spec.Version, spec.Name]);

    public static Message PackageChanges(OfflinePackage package) => Texts.Get([package.FileName]);

    public static Message ImagesMissing(OfflinePackage package, IEnumerable<AddOn> addOns, IEnumerable<string> images) =>
        Texts.Get([package.FileName, Names(addOns), images, package.Manifest.Version]);

    private static Message Names(IEnumerable<AddOn> addOns) => string.Join(", ", addOns.Select(a => a.Name));

    public static Message ApplyAddOnTitle => Texts.Get();
    public static Message InstallPodNetworkTitle => Texts.Get();

    public static Message PortTaken(string program, int port, string node) => Texts.Get([program, port, node]);

    public static Message PublishTitle => Texts.Get();

    public static Message Publish => Texts.Get();

    public static Message ClearAddresses => Texts.Get();

    public static Message PublishStalled => Texts.Get();

    public static Message DefaultsWait(IEnumerable<AddOn> addOns) => Texts.Get([Names(addOns)]);

    public static Message AdaptLocalPath(string folder) => Texts.Get([folder]);

    public static Message SwitchMetricsTitle => Texts.Get();

    public static Message GatewayLacksMetrics => Texts.Get();
}
