using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Deletes the package's programs and archives on a node that has installed them. Its manifests stay.</summary>
internal sealed class DeleteStagedFiles : IStep
{
    private static readonly CheckCommand AreGone = new("staged");
    private static readonly ChangeCommand Delete = new("delete-staged");

    public string Key => "delete-staged-files";

    public Message Title => TransferMessages.DeleteStagedFilesTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var folder = ("FOLDER", HostDirectories.Folder(input.Package));
        return
        [
            AreGone.Plan(TransferMessages.CheckStagedFiles, ShellScript.Text("staged-files-state", folder)),
            Delete.Plan(TransferMessages.DeleteStagedFiles, ShellScript.Text("delete-staged-files", folder), minutes: 5),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(AreGone, Delete);
}
