using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives a new master the files that the control plane of the backup has read, such as its encryption keys.</summary>
internal sealed class WriteFilesOfBackup : IStep<RestoreSource>
{
    private static readonly ChangeCommand MakeFolders = new("folders");
    private static readonly ChangeCommand Write = new("write");

    public string Key => "files-of-backup";

    public Message Title => RestoreStepMessages.WriteFilesOfBackupTitle;

    public RestoreSource DefaultArguments(PlanInput input) => new(Guid.Empty, "");

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, RestoreSource arguments) =>
        [
            MakeFolders.Plan(RestoreStepMessages.MakeFolders, ShellScript.Text("make-folders"), input: RestoreStepMessages.MountedFolders),
            Write.Plan(
                RestoreStepMessages.WriteFileOfBackup,
                ShellScript.Text("write-file-of-backup"),
                input: FileStepMessages.MasterFileInput
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        var archive = await SnapshotFile.ReadAsync(context, context.Arguments<RestoreSource>().BackupId);
        await context.ChangeAsync(MakeFolders, input: Encoding.UTF8.GetBytes(string.Concat(archive.Master.Folders.Select(f => f + "\n"))));
        foreach (var (path, content) in archive.Master.OwnerFiles)
        {
            // A file of the system, such as its list of CAs, is newer on this host.
            var replaces = MasterFileRules.IsAllowed(path) || path == archive.Manifest.EncryptionFile;
            var head = $"{Convert.ToHexStringLower(SHA256.HashData(content))} {(replaces ? "replaces" : "yields")} {path}\n";
            await context.ChangeAsync(Write, input: (byte[])[.. Encoding.UTF8.GetBytes(head), .. content]);
        }
    }
}
