using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Makes a bare host the first master of a cluster that has none left. It gets the backup's CAs and service account keys, and new
/// certificates, and ends like a master after <see cref="StopForRestore"/>.
/// </summary>
internal sealed class BuildMaster : IStep<RestoreSource>
{
    private static readonly BackgroundCommand Build = new("build");

    public string Key => "build-master";

    public Message Title => RestoreStepMessages.BuildMasterTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Restore;

    public StageEffect Effect => StageEffect.MakesNode;

    public RestoreSource DefaultArguments(PlanInput input) => new(Guid.Empty, "");

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, RestoreSource arguments) =>
        [
            MasterFiles.PlanWrite(RestoreStepMessages.WriteKeysOfBackup),
            Build.Plan(
                RestoreStepMessages.BuildControlPlane,
                ShellScript.Text(
                    "build-master",
                    ("CONFIGURATION", InitConfiguration.Text(WithNames(input.Spec, arguments), target, input.Package.Manifest)),
                    ("WRITE_PATCH", KubeadmPatches.Write(input.Spec, target)),
                    ("PATCH_ARGUMENT", KubeadmPatches.ArgumentOfNewMaster(input.Spec))
                ),
                minutes: 10
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        var source = context.Arguments<RestoreSource>();
        var (spec, now) = (context.Spec, context.Time.GetUtcNow());
        var ofBackup = FileArchive.Read(SaveBackup.PkiOf(await SnapshotFile.ReadAsync(context, source.BackupId)));
        var stored = await context.Kubeconfig.OpenAsync();
        var pki = AuthoritiesOfBackup.Extend(ofBackup, stored?.Authority, spec.CertificateYears, now);
        if (stored?.WithExtended(pki["ca.crt"]) is { } extended && extended.Authority != stored.Authority)
        {
            await context.Kubeconfig.SaveAsync(extended);
        }

        var files = MasterFiles.ForJoining(
            spec,
            context.Target,
            pki.ToTar(),
            source.ServerNames,
            KubeletFiles.Extent.Kubeconfig,
            now,
            context.Keys,
            AdminGroup.Newest(stored?.Group)
        );
        await context.ChangeAsync(MasterFiles.Write, input: files);
        await context.ForgetBackgroundAsync(Build);
        await context.RunInBackgroundAsync(Build);
    }

    private static ClusterSpec WithNames(ClusterSpec spec, RestoreSource source) =>
        spec with
        {
            ExtraSans = [.. spec.ExtraSans, .. source.ServerNames],
        };
}
