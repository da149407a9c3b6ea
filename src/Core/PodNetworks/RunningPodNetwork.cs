using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.PodNetworks;

/// <summary>The pod network that a cluster runs. After an upgrade or a change by the owner, it differs from that of the package.</summary>
/// <param name="Images">The images that every node needs for it.</param>
/// <param name="KeepsFirstToken">True for a Calico that does not renew the token of its CNI plugin.</param>
internal sealed record RunningPodNetwork(IReadOnlyList<string> Images, bool KeepsFirstToken)
{
    private const int MaxImages = 100;
    private const int MaxImageLength = 512;

    /// <summary>The script that reads it on a master.</summary>
    public static string Script { get; } = ShellScript.Text("running-pod-network", ("KUBECTL", KubeadmText.Kubectl));

    /// <summary>Parses the output of <see cref="Script"/>.</summary>
    /// <exception cref="FormatException">An image is impossible, or there are too many.</exception>
    public static RunningPodNetwork Parse(string output)
    {
        var lines = HostAnswer.Lines(output);
        var images = lines["image"].Distinct().Select(i => HostAnswer.Text("image", i, MaxImageLength));
        return new(HostAnswer.List("images", images, MaxImages), lines.Contains("token"));
    }

    /// <summary>The images that new nodes do not get from the package. Users who install their own network also provide these.</summary>
    public IReadOnlyList<string> MissingIn(PlanInput input) => input.Spec.HasOwnNetwork ? [] : NotIn(input.Package.Manifest);

    public IReadOnlyList<string> NotIn(PackageManifest package) =>
        [.. Images.ExceptBy(package.Images.Select(ImageName.Full), ImageName.Full)];
}
