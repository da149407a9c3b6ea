using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// A master has the files of the settings and the keys that all masters share, and its API server works with them. The remedy brings a
/// file back, and sets the present one aside.
/// </summary>
internal sealed class MasterFilesPart : NodePart
{
    private static readonly ChangeCommand RestartApiServer = new("restart-api-server");

    public override string Key => "master-files";

    public override Message Name => NodePartMessages.MasterFiles;

    public override bool RebuildCanHelp => true;

    public override TimeSpan Recovery => TimeSpan.FromSeconds(90);

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => node.Role == NodeRole.ControlPlane && spec.Adopted is null;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text(
            "test-master-files",
            ("KUBECTL", KubeadmText.Kubectl),
            ("PATHS", string.Join(' ', MasterFileSource.Paths(spec).Select(ShellText.Quote))),
            ("FOLDER", SettingFiles.Folder),
            ("KEYS", ShellText.Quote(EncryptionSettings.PathOn(node, spec) ?? ""))
        );

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "missing" => new(NodePartMessages.FileMissing(details)) { Subject = details },
            "changed" => new(NodePartMessages.FileChanged(details)) { Subject = details },
            "keys" => new(NodePartMessages.KeysUnfit(details)) { Subject = details, ExplainsLaterParts = true },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [
            .. MasterFileSource.Planned,
            Remedy.Plan(NodePartMessages.BringFileBack, ShellScript.Text("bring-file-back"), input: FileStepMessages.MasterFileInput),
            ControlPlanePart.PlanRestart(RestartApiServer, ChangedComponents.ApiServer),
        ];

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults)
    {
        // The host names the files, and must not choose what other masters send it.
        foreach (var path in MasterFileSource.Paths(context.Spec).Intersect(faults.Select(f => f.Subject)))
        {
            var content = await MasterFileSource.ReadAsync(context, path);
            var line = $"{Convert.ToHexStringLower(SHA256.HashData(content))} {path}\n";
            await context.ChangeAsync(Remedy, input: (byte[])[.. Encoding.UTF8.GetBytes(line), .. content]);
        }

        if (faults.Any(f => f.ExplainsLaterParts))
        {
            await context.ChangeAsync(RestartApiServer);
        }
    }
}
