using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// <see cref="CopyImages"/> for a restore, in which no master may have the images. Its arguments are the nodes to copy from. The first is
/// a master, which also says what is needed.
/// </summary>
internal sealed class CopyImagesOfNodes : IStep<IReadOnlyList<ClusterMember>>
{
    public string Key => "images-of-nodes";

    public Message Title => RestoreStepMessages.CopyImagesOfNodesTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<ClusterMember> DefaultArguments(PlanInput input) => input.Spec.Members;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<ClusterMember> arguments) =>
        [.. new CopyImages().Commands(input, target).Where(c => c.Key != ApiReady.Check.Key)];

    public async Task RunAsync(StepContext context)
    {
        var nodes = context.Arguments<IReadOnlyList<ClusterMember>>();
        var missing = await CopyImages.FindMissingAsync(context, await CopyImages.ReadNeededAsync(context, nodes[0]));
        foreach (var source in nodes.Where(n => n.HostId != context.Target.HostId).TakeWhile(_ => missing.Count > 0))
        {
            try
            {
                await CopyImages.CopyAsync(context, missing, source);
            }
            catch (HostException e) when (e.HostName == source.HostName)
            {
                await context.SayAsync(e.Reason);
            }

            missing = await CopyImages.FindMissingAsync(context, missing);
        }

        await context.SayAsync(missing.Count > 0 ? RestoreStepMessages.ImagesNotCopied(missing) : RestoreStepMessages.HasAllImages);
    }
}
