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
        var archive = $"{HostDirectories.Unpacked(input.Package)}/images/images.tar";
        var pins = ImagePins.ExistIn(input.Spec);
        return
        [
            HasImages.Plan(
                HostStepMessages.CheckImages(runtime),
                ShellScript.Text(
                    "images-state",
                    ("MISSING_FUNCTION", runtime.MissingFunction(input.Package.Manifest)),
                    ("CHECK_PINS", pins ? ImagePins.Check(input.Package.Manifest) : "")
                )
            ),
            Import.Plan(
                HostStepMessages.ImportPackageImages(input.Package.Manifest.Images.Count),
                ShellScript.Text(
                    "import-package-images",
                    ("IMAGES_BEFORE", HostDirectories.ImagesBefore),
                    ("LIST_IMAGES", runtime.ListImages),
                    ("IMPORT", runtime.Import(input.Package.Manifest, archive, target.Role)),
                    ("PIN", pins ? ImagePins.Pin(input.Package.Manifest) : "")
                ),
                minutes: 30
            ),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(HasImages, Import);
}
