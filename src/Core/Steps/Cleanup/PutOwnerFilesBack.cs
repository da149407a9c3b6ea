using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Returns the files of <see cref="SetOwnerFilesAside"/> to their places, before the host joins again.</summary>
internal sealed class PutOwnerFilesBack : IStep
{
    private static readonly ChangeCommand Copy = new("copy");

    public string Key => "put-owner-files-back";

    public Message Title => HostStepMessages.PutOwnerFilesBackTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Copy.Plan(
                HostStepMessages.PutOwnerFilesBack(SetOwnerFilesAside.Folder),
                ShellScript.Text("put-owner-files-back", ("ASIDE", SetOwnerFilesAside.Folder)),
                minutes: 10
            ),
        ];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Copy);
}
