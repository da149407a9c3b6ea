using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Lets a host download a package from its URL, and unpacks it. If the download fails, the panel sends the missing part. Plans of earlier
/// versions send every package this way.
/// </summary>
internal static class WholePackage
{
    private static readonly CheckCommand IsUnpacked = new("unpacked", expected: "unpacked");
    private static readonly UploadCommand Send = new("send");
    private static readonly BackgroundCommand Unpack = new("unpack");
    private static readonly BackgroundCommand Download = new("fetch");

    public static IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string address, bool withPrograms)
    {
        var folder = HostDirectories.Folder(input.Package);
        var isUnpacked = PackageOnHost.IsUnpacked(input.Package);
        var missing = ContainerRuntimes.Of(input.Spec).MissingFunction(PackageImages.For(input.Package.Manifest, target.Role));
        var isInstalled = withPrograms ? "" : ShellScript.Text("package-installed", ("MISSING", missing), ("FOLDER", folder)) + "\n";
        var archive = HostDirectories.Archive(input.Package);
        return
        [
            IsUnpacked.Plan(HostStepMessages.CheckPackage, isInstalled + ShellScript.Text("package-state", ("IS_UNPACKED", isUnpacked))),
            PlanDownload(input.Package, address, archive),
            Send.Plan(HostStepMessages.UploadPackage(input.Package, archive), ""),
            Unpack.Plan(
                HostStepMessages.UnpackPackage,
                ShellScript.Text("unpack-package", ("FOLDER", folder), ("ARCHIVE", archive), ("SHA256", input.Package.Sha256)),
                minutes: 20
            ),
        ];
    }

    public static bool IsPlanned(StepContext context) => context.HasCommand(IsUnpacked);

    public static async Task RunAsync(StepContext context)
    {
        if (await context.HoldsAsync(IsUnpacked))
        {
            await context.SayAsync(HostStepMessages.PackageAlreadyUnpacked);
            return;
        }

        if (context.HasCommand(Download))
        {
            await DownloadAsync(context);
        }

        var package = context.Input.Package;
        var archive = new UploadFile(package.Path, HostDirectories.Archive(package), package.Size, package.Sha256);
        await context.UploadAsync(Send, [archive], TransferMessages.FasterWaysForPackage);
        await context.EnsureAsync(IsUnpacked, Unpack);
    }

    private static async Task DownloadAsync(StepContext context)
    {
        try
        {
            await context.RunInBackgroundAsync(Download);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent && e.CommandKey == Download.Key)
        {
            var lastLine = e.LastLines.Count > 0 ? e.LastLines[^1] : null;
            await context.SayAsync(HostStepMessages.PackageNotDownloaded(context.Target, lastLine));
        }
    }

    // The partial file has the same name as in an upload, so that an upload can continue a download and vice versa. The script hides curl's
    // exit codes, because some have a meaning for the fence.
    private static PlannedCommand PlanDownload(OfflinePackage package, string address, string archive) =>
        Download.Plan(
            HostStepMessages.DownloadPackage(address),
            ShellScript.Text(
                "fetch-package",
                ("ADDRESS", ShellText.Quote(address)),
                ("ARCHIVE", archive),
                ("PART", package.Sha256[..12]),
                ("SIZE", package.Size),
                ("SHA256", package.Sha256)
            ),
            minutes: 120
        );
}
