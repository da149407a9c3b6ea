using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Sends a host the pieces of a package that its role needs and that it lacks. Files and programs are unpacked. Images stay compressed
/// until <see cref="ImportImages"/> reads them.
/// </summary>
internal static class PackageInPieces
{
    private static readonly ReadCommand ReadPresent = new("present");
    private static readonly UploadCommand Send = new("send-pieces");
    private static readonly BackgroundCommand UnpackAll = new("unpack-pieces");
    private static readonly BackgroundCommand UnpackFiles = new("unpack-files");

    public static IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, bool withPrograms)
    {
        var (package, runtime) = (input.Package, ContainerRuntimes.Of(input.Spec));
        var folder = HostDirectories.Folder(package);
        var present = ShellScript.Text(
            "present-pieces",
            ("FOLDER", folder),
            ("IS_UNPACKED", PackageOnHost.IsUnpacked(package)),
            ("LIST_IMAGES", runtime.ListImages),
            ("LIST_IDS", runtime.ListImageIds)
        );
        var images = PackageImages.For(package.Manifest, target.Role).Count;
        return
        [
            ReadPresent.Plan(TransferMessages.CheckPieces, present, input: TransferMessages.ImageNames),
            Send.Plan(
                withPrograms
                    ? TransferMessages.SendPieces(package.FileName, images, folder)
                    : TransferMessages.SendImages(package.FileName, images, folder),
                ""
            ),
            (withPrograms ? UnpackAll : UnpackFiles).Plan(
                HostStepMessages.UnpackPackage,
                ShellScript.Text("unpack-pieces", ("FOLDER", folder)),
                minutes: 20
            ),
        ];
    }

    public static async Task RunAsync(StepContext context)
    {
        var (package, withPrograms) = (context.Input.Package, context.HasCommand(UnpackAll));
        var present = await ReadAsync(context, []);
        if (present.Contains("everything"))
        {
            await context.SayAsync(HostStepMessages.PackageAlreadyUnpacked);
            return;
        }

        var pieces = await SplitAsync(context, present.Contains("zstd") ? PieceCompression.Zstd : PieceCompression.Gzip);
        var names = PackageImages.For(package.Manifest, context.Target.Role).Select(ImageName.Full).ToHashSet();
        var images = pieces.SelectMany(p => p.Images).Where(i => names.Contains(i.Name)).ToList();
        present = await ReadAsync(context, images.SelectMany(i => i.Ids.Append(i.Name).Append(ImageName.Familiar(i.Name))));

        // An image can have the same name as the package's, and other content.
        images.RemoveAll(i => present.Overlaps(i.Ids) && present.Overlaps([i.Name, ImageName.Familiar(i.Name)]));
        List<string> toUnpack = withPrograms ? [PackagePiece.Files, PackagePiece.Programs] : [PackagePiece.Files];
        toUnpack.RemoveAll(present.Contains);
        var lacking = pieces.Where(p => toUnpack.Contains(p.Name) || p.Images.Any(images.Contains)).ToList();
        if (lacking.Count == 0)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        var files = lacking.ConvertAll(p => new UploadFile(p.Path, PathOnHost(package, p), p.Size, p.Sha256));
        await context.UploadAsync(Send, files, TransferMessages.FasterWaysForPackage);
        if (toUnpack.Count > 0)
        {
            await context.RunInBackgroundAsync(withPrograms ? UnpackAll : UnpackFiles);
            if (toUnpack.Except(await ReadAsync(context, [])).Any())
            {
                throw context.Failure(HostStepMessages.ChangeHadNoEffect, TransferMessages.NotUnpacked);
            }
        }
    }

    private static string PathOnHost(OfflinePackage package, PackagePiece piece) =>
        $"{(piece.Images.Count > 0 ? HostDirectories.Images(package) : HostDirectories.Folder(package))}/{Path.GetFileName(piece.Path)}";

    private static async Task<HashSet<string>> ReadAsync(StepContext context, IEnumerable<string> images)
    {
        var result = await context.FetchAsync(ReadPresent, input: Encoding.UTF8.GetBytes(string.Join('\n', images)));
        return [.. result.Output.Split('\n')];
    }

    public static async Task<IReadOnlyList<PackagePiece>> SplitAsync(StepContext context, PieceCompression compression)
    {
        try
        {
            Task SayAsync() => context.SayAsync(TransferMessages.Splitting).AsTask();
            return await context.Pieces.GetAsync(context.Input.Package, compression, SayAsync, context.Stopped);
        }
        catch (ConflictException e)
        {
            throw context.Failure(TransferMessages.NotSplit, e.Reason, FailureKind.Configuration);
        }
    }
}
