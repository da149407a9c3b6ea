using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Checks the add-ons of a cluster against its package and nodes.</summary>
internal static class AddOnRules
{
    public const string Field = "addOns";

    /// <summary>The add-ons with these names, in the package's order.</summary>
    public static IReadOnlyList<AddOn> Choose(OfflinePackage package, IReadOnlyList<string> names, List<FieldError> errors)
    {
        if (names.Except(package.Manifest.AddOns.Select(a => a.Name)).Any())
        {
            errors.Add(new(Field, AddOnMessages.NotInPackage(package)));
        }

        return [.. package.Manifest.AddOns.IntersectBy(names, a => a.Name)];
    }

    /// <summary>The add-ons that a new cluster gets by choice, by default, and for its settings.</summary>
    public static IReadOnlyList<AddOn> ForCreation(ClusterRequest request, OfflinePackage package, List<FieldError> errors)
    {
        var names = request.AddOnsFrom(package.Manifest);
        if (request.Settings.LoadBalancerIps is null)
        {
            return Choose(package, names, errors);
        }

        if (request.CniManifest == ClusterSpec.OwnNetwork)
        {
            errors.Add(new(LoadBalancerRules.Field, MetalLbMessages.NoNetwork));
        }

        errors.AddRange(LoadBalancerRules.CheckPackage(package, isRunning: false));
        var metalLb = package.Manifest.AddOns.Select(a => a.Name).Intersect([AddOn.MetalLb]);
        return Choose(package, [.. names.Union(metalLb)], errors);
    }

    /// <summary>Why the add-ons of a new cluster may not run.</summary>
    public static IEnumerable<Message> Warnings(ClusterSpec spec)
    {
        if (!spec.HasOwnNetwork && MasterWorkloads.HasNodeForPods(spec))
        {
            yield break;
        }

        var byIsDefault = (spec.AddOns ?? []).ToLookup(a => AddOn.Defaults.Contains(a.Name));
        if (byIsDefault.Contains(true))
        {
            yield return AddOnMessages.DefaultsWait(byIsDefault[true]);
        }

        if (byIsDefault.Contains(false))
        {
            yield return spec.HasOwnNetwork ? AddOnMessages.NoNetwork : AddOnMessages.NoWorker;
        }
    }

    /// <summary>A warning if nodes that are installed from the package lack images of the cluster's add-ons, or null.</summary>
    public static Message? MissingImages(ClusterSpec spec, OfflinePackage package)
    {
        var lacking = (spec.AddOns ?? []).Where(a => a.Images.Except(package.Manifest.Images).Any()).ToList();
        if (lacking.Count == 0)
        {
            return null;
        }

        var images = lacking.SelectMany(a => a.Images).Except(package.Manifest.Images);
        return AddOnMessages.ImagesMissing(package, lacking, images);
    }
}
