using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Imports the package's images into the container runtime, and pins them if it can.</summary>
public sealed class ImportImages : IStep
{
    /// <inheritdoc/>
    public string Key => "import-images";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.ImportImagesTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var runtime = ContainerRuntimes.Of(input.Spec);
        var pins = ImagePins.ExistIn(input.Spec);
        return
        [
            PlannedCommand.Read(
                "images",
                HostStepMessages.CheckImages(runtime),
                ShellScript.Text(
                    "images-state",
                    ("MISSING_FUNCTION", runtime.MissingFunction(input.Package.Manifest)),
                    ("CHECK_PINS", pins ? ImagePins.Check(input.Package.Manifest) : "")
                )
            ),
            PlannedCommand.Background(
                "import",
                HostStepMessages.ImportPackageImages(input.Package.Manifest.Images.Count),
                ShellScript.Text(
                    "import-package-images",
                    ("IMAGES_BEFORE", HostDirectories.ImagesBefore),
                    ("LIST_IMAGES", runtime.ListImages),
                    (
                        "IMPORT",
                        runtime.Import(input.Package.Manifest, $"{HostDirectories.Unpacked(input.Package)}/images/images.tar", target.Role)
                    ),
                    ("PIN", pins ? ImagePins.Pin(input.Package.Manifest) : "")
                ),
                30
            ),
        ];
    }

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        CheckChangeVerify.RunAsync(context, "images", "complete", "import", cancellationToken);
}
