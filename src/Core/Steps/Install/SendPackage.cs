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
public sealed class SendPackage : IStep<string>
{
    /// <inheritdoc/>
    public string Key => "send-package";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.SendPackageTitle;

    /// <inheritdoc/>
    public string DefaultArguments(PlanInput input) => input.Package.HostAddress ?? "";

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string arguments)
    {
        var kube = HostDirectories.Unpacked(input.Package);
        var folder = kube[..^"/kube".Length];
        var archive = HostDirectories.Archive(input.Package);
        return
        [
            PlannedCommand.Read(
                "unpacked",
                HostStepMessages.CheckPackage,
                ShellScript.Text("package-state", ("IS_UNPACKED", HostDirectories.IsUnpacked(input.Package)))
            ),
            .. arguments.Length > 0 ? [Fetch(input.Package, arguments, archive)] : Array.Empty<PlannedCommand>(),
            new PlannedCommand(
                "send",
                CommandKind.Upload,
                HostStepMessages.UploadPackage(input.Package, archive, arguments.Length > 0),
                ""
            ),
            PlannedCommand.Background(
                "unpack",
                HostStepMessages.UnpackPackage,
                ShellScript.Text("unpack-package", ("FOLDER", folder), ("ARCHIVE", archive), ("SHA256", input.Package.Sha256)),
                20
            ),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (await context.ReadAsync("unpacked", cancellationToken) == "unpacked")
        {
            await context.SayAsync(HostStepMessages.PackageAlreadyUnpacked, cancellationToken);
            return;
        }

        // The package's URL can have changed since the plan was made.
        var package = context.Input.Package;
        if (context.Arguments<string>().Length > 0)
        {
            await FetchAsync(context, cancellationToken);
        }

        await context.UploadAsync("send", package.Path, HostDirectories.Archive(package), package.Sha256, cancellationToken);
        await CheckChangeVerify.RunAsync(context, "unpacked", "unpacked", "unpack", cancellationToken);
    }

    private static async Task FetchAsync(StepContext context, CancellationToken cancellationToken)
    {
        try
        {
            await context.RunInBackgroundAsync("fetch", cancellationToken);
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent && context.IsOf("fetch", e))
        {
            var lastLine = e.LastLines.Count > 0 ? e.LastLines[^1] : null;
            await context.SayAsync(HostStepMessages.PackageNotDownloaded(context.Target, lastLine), cancellationToken);
        }
    }

    // The partial file has the same name as in an upload, so that an upload can continue a download and vice versa. The script hides curl's
    // exit codes, because some have a meaning for the fence.
    private static PlannedCommand Fetch(OfflinePackage package, string address, string archive) =>
        PlannedCommand.Background(
            "fetch",
            HostStepMessages.DownloadPackage(address),
            ShellScript.Text(
                "fetch-package",
                ("ADDRESS", ShellText.Quote(address)),
                ("ARCHIVE", archive),
                ("PART", package.Sha256[..12]),
                ("SIZE", package.Size),
                ("SHA256", package.Sha256)
            ),
            120
        );
}
