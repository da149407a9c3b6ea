using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Mounts the folders of the <see cref="DataDirectory"/> with a unit that kubelet and the runtime require.</summary>
/// <param name="earlier">A runtime whose folder stays mounted after the cluster has changed to another one.</param>
internal sealed class MountDataDirectory(IContainerRuntime? earlier = null) : IStep
{
    private static readonly CheckCommand IsMounted = new("mounted");
    private static readonly ReadCommand Examine = new("examine");
    private static readonly ChangeCommand Mount = new("mount");

    public string Key => "data-directory";

    public Message Title => DataDirectoryMessages.Title;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (directory, runtime) = (input.Spec.DataDirectory!, ContainerRuntimes.Of(input.Spec));
        List<string> folders = [.. DataDirectory.Folders(runtime, target.Role), HostDirectories.Root];
        folders.AddRange(earlier is null ? [] : [earlier.Data]);
        var units = string.Join(' ', new[] { runtime, earlier }.OfType<IContainerRuntime>().Select(r => r.Unit + ".service"));
        (string, object)[] arguments = [("DIRECTORY", directory), ("FOLDERS", string.Join(' ', folders)), ("RUNTIMES", units)];
        return
        [
            IsMounted.Plan(DataDirectoryMessages.CheckMounts, ShellScript.Text("data-directory-state", arguments)),
            Examine.Plan(DataDirectoryMessages.Examine(directory), DataDirectory.Examine(directory, runtime, target.Role)),
            Mount.Plan(DataDirectoryMessages.Mount(directory, folders), ShellScript.Text("mount-data-directory", arguments), minutes: 3),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        // Preflight is optional, and the host can have changed since.
        var disk = DataDisk.Parse(context.Target.HostName, context.Spec.DataDirectory!, (await context.FetchAsync(Examine)).Output);
        if (disk.Obstacles.Count > 0)
        {
            throw context.Failure(DataDirectoryMessages.Unusable, Message.Join(" ", disk.Obstacles), FailureKind.Configuration);
        }

        await context.EnsureAsync(IsMounted, Mount);
    }
}
