using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Imports the package's images into the container runtime.</summary>
public sealed class ImportImages : IStep
{
    /// <inheritdoc/>
    public string Key => "import-images";

    /// <inheritdoc/>
    public string Title => "Import container images";

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var runtime = ContainerRuntimes.Of(input.Spec);
        return
        [
            PlannedCommand.Read(
                "images",
                HostStepMessages.CheckImages(runtime),
                $$"""
                {{ShellScript.Text("environment")}}
                {{runtime.MissingFunction(input.Package.Manifest)}}
                first=$(missing)
                if [ "$first" ]; then echo "$first is missing"; else echo complete; fi
                """
            ),
            PlannedCommand.Background(
                "import",
                HostStepMessages.ImportPackageImages(input.Package.Manifest.Images.Count),
                $$"""
                # If the container runtime existed before, cleaning the host removes only the images that are imported now.
                if [ ! -e {{HostDirectories.ImagesBefore}} ]; then
                  mkdir -p {{HostSnapshot.Directory}}
                  {{runtime.ListImages}} | sort > {{HostDirectories.ImagesBefore}}.new
                  mv -f {{HostDirectories.ImagesBefore}}.new {{HostDirectories.ImagesBefore}}
                fi
                {{runtime.Import(input.Package.Manifest, $"{HostDirectories.Unpacked(input.Package)}/images/images.tar", target.Role)}}
                """,
                30
            ),
        ];
    }

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        CheckChangeVerify.RunAsync(context, "images", "complete", "import", cancellationToken);
}
