using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Imports the package's images into the container runtime, and pins them if it can.</summary>
internal sealed class ImportImages : IStep
{
    private static readonly CheckCommand HasImages = new("images", expected: "complete");
    private static readonly BackgroundCommand Import = new("import");

    public string Key => "import-images";

    public Message Title => HostStepMessages.ImportImagesTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var runtime = ContainerRuntimes.Of(input.Spec);
        var images = PackageImages.For(input.Package.Manifest, target.Role);
        var pins = ImagePins.ExistIn(input.Spec);
        return
        [
            HasImages.Plan(
                HostStepMessages.CheckImages(runtime),
                ShellScript.Text(
                    "images-state",
                    ("MISSING_FUNCTION", runtime.MissingFunction(images)),
                    ("IMAGES", HostDirectories.Images(input.Package)),
                    ("CHECK_PINS", pins ? ImagePins.Check(images) : "")
                )
            ),
            Import.Plan(
                HostStepMessages.ImportPackageImages(images.Count),
                ShellScript.Text(
                    "import-package-images",
                    ("IMAGES_BEFORE", HostDirectories.ImagesBefore),
                    ("LIST_IMAGES", runtime.ListImages),
                    ("IMAGES", HostDirectories.Images(input.Package)),
                    ("IMPORT", runtime.Import(input.Package.Manifest, target.Role)),
                    ("PIN", pins ? ImagePins.Pin(images) : "")
                ),
                minutes: 30
            ),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(HasImages, Import);
}
