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
            Warnings =
            [
                .. KubernetesReleases.Notice(spec.Version) is { } notice ? [notice] : Array.Empty<Message>(),
                .. CgroupCheck.Mixed(spec.Members, inventory) is { } mixed ? [mixed] : Array.Empty<Message>(),
                .. spec.WithoutKubeProxy ? [] : KubeProxyCheck.Warnings(spec),
                .. KubeadmAddOnStages.Warnings(new ClusterSettings(), spec),
                .. MasterCount.Advice(spec.ControlPlane.Count()) is { } advice ? [advice] : Array.Empty<Message>(),
                .. own?.Notice(spec, input.Package.Manifest) is { } determined ? [determined] : Array.Empty<Message>(),
                .. own?.AlwaysPullsImages == true ? [ChangesMessages.ImagesAlwaysPulled] : Array.Empty<Message>(),
                .. MasterWorkloads.HasNodeForPods(spec) ? Array.Empty<Message>() : [MasterWorkloadMessages.NoNodeForPods],
                .. AddOnRules.Warnings(spec),
                .. spec is { Hardening: null, IsSimulator: false } ? [HardeningMessages.NotChosen] : HardenedSettings.Gaps(spec),
                .. ImagePins.WhyUnsafe(spec) is { } unpinned ? [unpinned] : Array.Empty<Message>(),
                .. PodNetworkRules.Warnings(spec, input.Package.Manifest),
                .. FloatingIpRules.Warning(spec) is { } floating ? [floating] : Array.Empty<Message>(),
            ],
            KubeadmDiff = OwnConfiguration.Diff(spec, input.Package.Manifest),
            ManifestDiff = InstallPodNetwork.Diff(input),
            ClaimedAddresses = MemberRules.ClaimedAddresses(spec.Members, inventory),
        };
    }
}
