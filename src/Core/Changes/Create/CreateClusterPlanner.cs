using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Plans the creation of a cluster. Unlike the other planners, it does not start from a cluster that exists.</summary>
internal sealed class CreateClusterPlanner(IHostStore hosts, IPackageStore packages, IImageStore images, IClusterStore clusters)
{
    public const DeploymentKind Kind = DeploymentKind.CreateCluster;

    public const string Action = "cluster.create";

    /// <summary>Computes the plan without changing anything.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    public async Task<PlanPreview> PlanAsync(ClusterRequest request, CancellationToken cancellationToken)
    {
        var package = request.PackageId is { } id ? await packages.FindAsync(id, cancellationToken) : null;
        var taken = (await clusters.ListAsync(cancellationToken)).Where(c => c.Status != ClusterStatus.Removed).Select(c => c.Name);
        var inventory = await hosts.ListAsync(cancellationToken);
        var spec = ClusterSpecBuilder.Build(request, inventory, package, taken);
        spec = await new SettingSecrets(clusters).IdentifyAsync(request.ClusterId, spec, cancellationToken);
        spec = ImageRules.Add(new(request.ClusterId, spec, package), request.Images, images.List(), "images", []);
        var input = new PlanInput(request.ClusterId, spec, package);
        var own = OwnConfiguration.Read(request.Settings.KubeadmConfiguration, spec.Version, []);
        return new PlanPreview(CreateClusterPlan.Build(input))
        {
            Warnings = [.. Warnings(spec, input.Package.Manifest, inventory, own).OfType<Message>()],
            KubeadmDiff = OwnConfiguration.Diff(spec, input.Package.Manifest),
            ManifestDiff = InstallPodNetwork.Diff(input),
            ClaimedAddresses = MemberRules.ClaimedAddresses(spec.Members, inventory),
        };
    }

    // A rule that has nothing to say adds null.
    private static List<Message?> Warnings(ClusterSpec spec, PackageManifest package, IReadOnlyList<Host> inventory, OwnConfiguration? own)
    {
        List<Message?> warnings = [KubernetesReleases.Notice(spec.Version), CgroupCheck.Mixed(spec.Members, inventory)];
        if (!spec.WithoutKubeProxy)
        {
            warnings.AddRange(KubeProxyCheck.Warnings(spec));
        }

        warnings.AddRange(KubeadmAddOnStages.Warnings(new ClusterSettings(), spec));
        warnings.Add(MasterCount.Advice(spec.ControlPlane.Count()));
        warnings.Add(own?.Notice(spec, package));
        if (own is { AlwaysPullsImages: true })
        {
            warnings.Add(ChangesMessages.ImagesAlwaysPulled);
        }

        if (!MasterWorkloads.HasNodeForPods(spec))
        {
            warnings.Add(MasterWorkloadMessages.NoNodeForPods);
        }

        warnings.AddRange(AddOnRules.Warnings(spec));
        warnings.AddRange(NetworkStages.MetricsWarnings(new ClusterSettings(), spec));
        if (spec is { Hardening: null, IsSimulator: false })
        {
            warnings.Add(HardeningMessages.NotChosen);
        }
        else
        {
            warnings.AddRange(HardenedSettings.Gaps(spec));
        }

        warnings.Add(ImagePins.WhyUnsafe(spec));
        warnings.AddRange(PodNetworkRules.Warnings(spec, package));
        warnings.Add(FloatingIpRules.Warning(spec));
        return warnings;
    }
}
