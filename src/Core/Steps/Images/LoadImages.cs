using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives a node the <see cref="ClusterSpec.Images"/> that it lacks, and removes those that the cluster no longer has.</summary>
internal sealed class LoadImages : IStep
{
    /// <summary>The node's list of the archives and names that it has got.</summary>
    public const string Record = Folder + "/loaded";

    private const string Folder = HostDirectories.Root + "/images";

    private static readonly ReadCommand Compare = new("compare");
    private static readonly UploadCommand Send = new("send-images");
    private static readonly BackgroundCommand Import = new("import");

    public string Key => "load-images";

    public Message Title => ImageMessages.LoadTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (spec, runtime, images) = (input.Spec, ContainerRuntimes.Of(input.Spec), input.Spec.Images ?? []);
        var functions = ShellScript.Text(
            "own-images-functions",
            ("FOLDER", Folder),
            ("WANTED", string.Join('\n', images.Select(i => $"{i.Piece} {runtime.ListedName(i.Name)}"))),
            ("PINS", ImagePins.Functions(spec))
        );
        // containerd would otherwise unpack an image when a pod first needs it, for which kubelet waits only two minutes.
        var unpacks = target.Role == NodeRole.Worker || MasterWorkloads.TakesPods(spec, target);
        var import = ShellScript.Text(
            "load-images",
            ("FUNCTIONS", functions),
            ("IMAGES_BEFORE", HostDirectories.ImagesBefore),
            ("LIST_IMAGES", runtime.ListImages),
            ("REMOVE", runtime.RemoveImage),
            ("IMPORT", images is [var first, ..] ? runtime.Import(images.Select(i => i.Name), first.Architecture, unpacks) : "")
        );
        return
        [
            Compare.Plan(ImageMessages.Compare, ShellScript.Text("compare-images", ("FUNCTIONS", functions))),
            .. images.Count > 0 ? new[] { Send.Plan(ImageMessages.Send(images.Select(i => i.Name)), "") } : [],
            Import.Plan(ImageMessages.Import, import, minutes: 60),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var images = context.Spec.Images ?? [];
        var differences = await CompareAsync(context);
        if (differences.Length == 0)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        // An archive can also contain a name that a later one replaces, so all later ones are imported again.
        var lacking = images
            .SkipWhile(i => !differences.Contains(i.Piece))
            .Select(i => (Image: i, Path: context.Images.PathOf(i)))
            .ToList();
        List<UploadFile> files =
        [
            .. from piece in lacking.DistinctBy(l => l.Image.Piece)
            where piece.Path is not null
            select new UploadFile(piece.Path, $"{Folder}/{piece.Image.Piece}.tar.gz", piece.Image.Size, piece.Image.Piece),
        ];
        if (files.Count > 0)
        {
            await context.UploadAsync(Send, files, TransferMessages.FasterWaysForImages);
        }

        await context.RunInBackgroundAsync(Import);
        differences = await CompareAsync(context);
        if (images.Where(i => differences.Contains(i.Piece)).ToList() is [_, ..] missing)
        {
            throw missing.FindAll(i => context.Images.PathOf(i) is null) is [_, ..] gone
                ? context.Failure(Title, ImageMessages.ArchiveMissing(gone.Select(i => i.Name)), FailureKind.Configuration)
                : context.Failure(HostStepMessages.ChangeHadNoEffect, ImageMessages.NotImported(missing.Select(i => i.Name)));
        }
    }

    private static async Task<string[]> CompareAsync(StepContext context) =>
        (await context.FetchAsync(Compare)).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
