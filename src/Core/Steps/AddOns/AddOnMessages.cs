using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences about add-ons.</summary>
internal static class AddOnMessages
{
    public const string CheckRunning = "Check whether its pods are ready, its Jobs complete and its APIServices available";
    public const string Running = "the add-on to run";
    public const string WhyNotRunning = "no node accepts its pods, or they try to pull an image";
    public const string NoneChosen = "Choose at least one add-on.";
    public const string NoWorker =
        "The cluster has no worker. Add-ons run only if they tolerate the masters' taints, or if you remove these.";
    public const string NoNetwork = "Most add-ons do not run without a pod network. Apply them after you have installed yours.";
    public const string Overwrites = "The changes that the previous attempt has named are lost. Any other change stops the deployment.";

    public static string Apply(AddOnOptions addOn) =>
        $"Apply addons/{addOn.Name}.yaml server-side, which restores deleted objects and fields. "
        + (addOn.Overwrite ? "Overwrite the changes that the previous attempt has named" : "Stop if others have changed its fields");

    public static string Stage(AddOn addOn) => $"Apply add-on {addOn.Name}";

    public static string Plan(IEnumerable<AddOn> addOns, ClusterSpec spec) => $"Apply {Names(addOns)} to {spec.Name}";

    public static string NotInPackage(OfflinePackage package) =>
        $"{package.FileName} has {(package.Manifest.AddOns.Count == 0 ? "no add-ons" : $"only {Names(package.Manifest.AddOns)}")}. "
        + "Build a package with the add-ons that you need.";

    public static string PackageUnfit(ClusterSpec spec) =>
        $"Choose a registered package of Kubernetes {spec.Version} with the architecture and container runtime of {spec.Name}.";

    public static string PackageChanges(OfflinePackage package) =>
        $"{package.FileName} becomes the cluster's package: all nodes get its images, and new nodes are installed from it.";

    public static string ImagesMissing(OfflinePackage package, IEnumerable<AddOn> addOns, IEnumerable<string> images) =>
        $"{package.FileName} lacks images of {Names(addOns)}, which new nodes must therefore pull: {string.Join(", ", images)}. "
        + $"Without a registry, apply these add-ons again from a package of {package.Manifest.Version} before you add nodes.";

    private static string Names(IEnumerable<AddOn> addOns) => string.Join(", ", addOns.Select(a => a.Name));
}
