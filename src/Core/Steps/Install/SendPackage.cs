using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Transfers the offline package to the host and unpacks it. The panel sends it over SSH, or the host downloads it from the package's URL.
/// If the download fails, the panel sends the missing part. The archive is deleted after unpacking to save space. The argument is the URL,
/// or empty if there is none.
/// </summary>
internal sealed class SendPackage : IStep<string>
{
    private static readonly CheckCommand IsUnpacked = new("unpacked", expected: "unpacked");
    private static readonly UploadCommand Send = new("send");
    private static readonly BackgroundCommand Unpack = new("unpack");
    private static readonly BackgroundCommand Download = new("fetch");

    public string Key => "send-package";

    public Message Title => HostStepMessages.SendPackageTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.Restore ? StepPhase.Prepare : StepPhase.Install;

    public StepImpact Impact => StepImpact.Prepares;

    public string DefaultArguments(PlanInput input) => input.Package.HostAddress ?? "";

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string arguments)
    {
        var folder = HostDirectories.Folder(input.Package);
        var isUnpacked = ShellScript.Text("is-unpacked", ("FOLDER", folder), ("SHA256", input.Package.Sha256));
        var archive = HostDirectories.Archive(input.Package);
        return
        [
            IsUnpacked.Plan(HostStepMessages.CheckPackage, ShellScript.Text("package-state", ("IS_UNPACKED", isUnpacked))),
            .. arguments.Length > 0 ? [PlanDownload(input.Package, arguments, archive)] : Array.Empty<PlannedCommand>(),
            Send.Plan(HostStepMessages.UploadPackage(input.Package, archive, arguments.Length > 0), ""),
            Unpack.Plan(
                HostStepMessages.UnpackPackage,
                ShellScript.Text("unpack-package", ("FOLDER", folder), ("ARCHIVE", archive), ("SHA256", input.Package.Sha256)),
                minutes: 20
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        if (await context.HoldsAsync(IsUnpacked))
        {
            await context.SayAsync(HostStepMessages.PackageAlreadyUnpacked);
            return;
        }

        // The package's URL can have changed since the plan was made.
        var package = context.Input.Package;
        if (context.Arguments<string>().Length > 0)
        {
            await DownloadAsync(context);
        }

        await context.UploadAsync(Send, package.Path, HostDirectories.Archive(package), package.Sha256);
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
