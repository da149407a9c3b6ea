using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>Signs the CAs of one master again, with the cluster's validity. All other nodes get them from there.</summary>
internal sealed class ExtendAuthorities : IStep
{
    private static readonly ReadCommand ReadKeys = new("keys");
    private static readonly ChangeCommand BackUp = new("backup");

    /// <summary>Prints an archive of those CAs and their keys that a master has.</summary>
    public static string ReadScript { get; } = ShellScript.Text("read-authorities");

    public string Key => "extend-cas";

    public Message Title => AuthorityMessages.ExtendTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Renew;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ReadKeys.Plan(AuthorityMessages.ReadKeys, ReadScript),
            BackUp.Plan(CertificateStepMessages.BackUpFiles, ShellScript.Text("back-up-certificates")),
            .. AuthorityCopies.OnNode,
        ];

    public async Task RunAsync(StepContext context)
    {
        var archive = (await context.FetchAsync(ReadKeys)).RawOutput;
        await ClusterCa.CheckAsync(context, context.Target, archive);
        var until = Validity.End(context.Time.GetUtcNow(), Validity.CaYears(context.Spec.CertificateYears));
        var authorities = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes/pki", () =>
            AuthorityExtension.Sign(FileArchive.Read(archive), until)
        );
        await context.ChangeAsync(BackUp);
        await AuthorityCopies.UpdateAsync(context, authorities);
    }
}
