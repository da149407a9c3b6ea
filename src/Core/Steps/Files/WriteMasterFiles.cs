using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Brings the files of the settings to a master. Restarts nothing, and deletes none: it can have a key.</summary>
internal sealed class WriteMasterFiles : IStep<FileDelivery>
{
    private const string Staged = HostDirectories.Root + "/settings/files";

    private static readonly ChangeCommand Unstage = new("unstage");
    private static readonly ReadCommand<FileState> State = new("state", HostAnswer.Word<FileState>);
    private static readonly ChangeCommand Write = new("write");

    private enum FileState
    {
        Foreign,
        Missing,
        Outdated,
        Right,
    }

    public string Key => "master-files";

    public Message Title => FileStepMessages.WriteMasterFilesTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.ChangeSettings ? StepPhase.ConfigureMasters : null;

    public FileDelivery DefaultArguments(PlanInput input) => new([], [], Stages: false);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, FileDelivery arguments) =>
        [
            Unstage.Plan(FileStepMessages.UnstageFiles, $"rm -rf {Staged}"),
            State.Plan(FileStepMessages.CompareMasterFile, ShellScript.Text("master-file-state")),
            Write.Plan(FileStepMessages.WriteMasterFile, ShellScript.Text("write-master-file"), input: FileStepMessages.MasterFileInput),
        ];

    public async Task RunAsync(StepContext context)
    {
        var delivery = context.Arguments<FileDelivery>();
        await context.ChangeAsync(Unstage);
        foreach (var (path, content) in await SettingFiles.OpenAsync(context.Spec, context.OpenAsync))
        {
            var line = $"{Convert.ToHexStringLower(SHA256.HashData(content))} {path}";
            var state = await context.ReadAsync(State, input: Encoding.UTF8.GetBytes(line + "\n"));
            if (state == FileState.Right)
            {
                continue;
            }

            if (state != FileState.Missing && !delivery.Changed.Contains(path))
            {
                await context.SayAsync(FileStepMessages.MasterFileStays(path));
                continue;
            }

            if (state == FileState.Foreign && !delivery.InUse.Contains(path))
            {
                throw context.Failure(FileStepMessages.WriteMasterFile, FileStepMessages.MasterFileForeign(path));
            }

            var folder = delivery.Stages && state != FileState.Missing ? Staged : "";
            byte[] input = [.. Encoding.UTF8.GetBytes($"{line} {folder}\n"), .. content];
            await context.ChangeAsync(Write, input: input);
        }
    }
}
