using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Gives a joining host the images that nodes need and its package lacks. A cluster that another tool has made has its own pod network, and
/// often another registry for Kubernetes' images. They travel from a master through the panel, because hosts cannot log in to each other.
/// </summary>
internal sealed partial class CopyImages : IStep
{
    private const int MaxImages = 10_000;
    private const long LargestArchive = 16L << 30;

    private static readonly ReadCommand ReadNeeded = new("needed");
    private static readonly ReadCommand List = new("list");
    private static readonly ChangeCommand Export = new("export");
    private static readonly ReadCommand<long> Size = new("size", line => HostAnswer.Number("size", line, 1, LargestArchive));
    private static readonly ReadCommand ReadPart = new("part");
    private static readonly ChangeCommand WritePart = new("write-part");
    private static readonly ChangeCommand Remove = new("remove");
    private static readonly BackgroundCommand Import = new("import");

    public string Key => "copy-images";

    public Message Title => TakeOverMessages.CopyImagesTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        const string File = HostDirectories.Root + "/copied-images.tar";
        var runtime = ContainerRuntimes.Of(input.Spec);
        var needed = ShellScript.Text(
            "images-of-nodes",
            ("POD_NETWORK", RunningPodNetwork.Script),
            ("KUBECTL", KubeadmText.Kubectl),
            ("STATIC_PODS", target.Role == NodeRole.ControlPlane ? string.Join(' ', KubeadmPatches.StaticPods) : "")
        );
        var export = ShellScript.Text("export-images", ("FILE", File), ("EXPORT", runtime.ExportImages));
        var read = $"read -r part; dd if={File} bs={StreamTransfer.PartSize} skip=\"$part\" count=1";
        var import = ShellScript.Text(
            "import-copied-images",
            ("FILE", File),
            ("IMPORT", runtime.Import(input.Package.Manifest, target.Role))
        );
        return
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            ReadNeeded.Plan(TakeOverMessages.ReadNeededImages, needed).OnAnyMaster(),
            List.Plan(TakeOverMessages.ListImages, runtime.ListImages),
            Export.Plan(TakeOverMessages.ExportImages, export, minutes: 10, input: TakeOverMessages.ImageNames).OnAnyMaster(),
            Size.Plan(TakeOverMessages.ReadArchiveSize, $"wc -c < {File}").OnAnyMaster(),
            ReadPart.Plan(TakeOverMessages.ReadArchive, read, SnapshotFile.PartMinutes, BackupStepMessages.NumberOfPart).OnAnyMaster(),
            WritePart.Plan(
                TakeOverMessages.WriteArchive,
                ShellScript.Text("receive-images", ("FILE", File)),
                SnapshotFile.PartMinutes,
                TakeOverMessages.PartOfArchive
            ),
            Remove.Plan(TakeOverMessages.RemoveArchive, $"rm -f {File}").OnAnyMaster(),
            Import.Plan(TakeOverMessages.ImportArchive, import, minutes: 30),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (!await CopyAsync(context, await ReadNeededAsync(context, master), master))
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
        }
    }

    public static async Task<IReadOnlyList<string>> ReadNeededAsync(StepContext context, ClusterMember master)
    {
        var output = (await context.FetchAsync(ReadNeeded, master)).Output;
        return HostAnswer.Read(master.HostName, TakeOverMessages.Images, output, RunningPodNetwork.Parse).Images;
    }

    /// <summary>The needed images that the target does not have.</summary>
    public static async Task<IReadOnlyList<string>> FindMissingAsync(StepContext context, IReadOnlyList<string> needed) =>
        [.. needed.ExceptBy((await ListAsync(context, context.Target)).Select(ImageName.Full), AsListed)];

    /// <summary>False if the source has none that the target lacks.</summary>
    public static async Task<bool> CopyAsync(StepContext context, IReadOnlyList<string> needed, ClusterMember source)
    {
        if (Lacking(needed, await ListAsync(context, source), await ListAsync(context, context.Target)) is not [_, ..] lacking)
        {
            return false;
        }

        await context.ChangeAsync(Export, source, Encoding.ASCII.GetBytes(string.Join('\n', lacking)));
        var size = await context.ReadAsync(Size, source);
        await using (var archive = context.Transfer.Receive(ReadPart, size, source))
        {
            await context.Transfer.SendAsync(WritePart, archive, size);
        }

        await context.ChangeAsync(Remove, source);
        await context.ForgetBackgroundAsync(Import);
        await context.RunInBackgroundAsync(Import);
        if (Lacking(needed, lacking, await ListAsync(context, context.Target)) is [_, ..] missing)
        {
            throw new CommandFailedException(context.Target.HostName, HostStepMessages.ChangeHadNoEffect, 1, missing);
        }

        await context.SayAsync(TakeOverMessages.ImagesCopied(source.HostName, lacking));
        return true;
    }

    /// <summary>The images of a master that a host needs and lacks. kubeadm also wants the cluster's own pause image.</summary>
    internal static List<string> Lacking(IEnumerable<string> needed, IEnumerable<string> onMaster, IEnumerable<string> onHost)
    {
        var wanted = needed.Select(AsListed).ToHashSet();
        return
        [
            .. onMaster
                .Where(name => wanted.Contains(ImageName.Full(name)) || name.Contains("/pause:", StringComparison.Ordinal))
                .ExceptBy(onHost.Select(ImageName.Full), ImageName.Full),
        ];
    }

    // A runtime does not list the tag of an image that it has pulled by its digest.
    private static string AsListed(string name) => ImageName.Full(TagBeforeDigest().Replace(name, "@"));

    private static async Task<IReadOnlyList<string>> ListAsync(StepContext context, ClusterMember host) =>
        HostAnswer.Read(host.HostName, TakeOverMessages.Images, (await context.FetchAsync(List, host)).Output, output =>
            HostAnswer.List(TakeOverMessages.Images, output.Split('\n').Where(line => Name().IsMatch(line)), MaxImages)
        );

    [GeneratedRegex(@"\A[a-z0-9][A-Za-z0-9./:@_-]{0,511}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Name();

    [GeneratedRegex(":[^:/@]*@", RegexOptions.CultureInvariant)]
    private static partial Regex TagBeforeDigest();
}
