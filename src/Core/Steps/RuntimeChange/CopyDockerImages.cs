using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Copies all tagged images of a node from Docker to containerd, because no registry may have them.</summary>
internal sealed class CopyDockerImages : IStep
{
    private static readonly CheckCommand AreCopied = new("images");
    private static readonly BackgroundCommand Copy = new("copy-images");

    public string Key => "copy-docker-images";

    public Message Title => RuntimeChangeMessages.CopyImagesTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (docker, containerd) = (ContainerRuntimes.Of(RuntimeKind.Docker), ContainerRuntimes.Of(RuntimeKind.Containerd));
        (string, object)[] lists = [("DOCKER_IMAGES", docker.ListImages), ("CONTAINERD_IMAGES", containerd.ListImages)];
        var copy = ShellScript.Text("copy-docker-images", [.. lists, ("IMPORT", containerd.Import(input.Package.Manifest, target.Role))]);
        return
        [
            AreCopied.Plan(RuntimeChangeMessages.CompareImages, ShellScript.Text("docker-images-copied", lists)),
            Copy.Plan(RuntimeChangeMessages.CopyImages, copy, minutes: 120),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(AreCopied, Copy);
}
