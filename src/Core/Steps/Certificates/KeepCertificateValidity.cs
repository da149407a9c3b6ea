using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Renews those certificates of a master that are valid for less time than the cluster's others. kubeadm creates some again when it
/// upgrades a master, such as admin.conf for Kubernetes 1.29, and somebody may have renewed others with kubeadm.
/// </summary>
internal sealed class KeepCertificateValidity : IStep
{
    private static readonly ReadCommand ReadCurrent = new("current");

    private static readonly IReadOnlyList<string> Names = [.. RenewableCertificate.All.Select(c => c.Name)];

    public string Key => "keep-certificate-validity";

    public Message Title => CertificateStepMessages.KeepCertificateValidityTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ReadCurrent.Plan(UpgradeStepMessages.ReadMasterCertificates, CertificateScript.Text),
            .. new RenewMasterCertificates().Commands(input, target, new CertificateRenewal(Names)),
        ];

    public async Task RunAsync(StepContext context)
    {
        var current = CertificateScript.Parse(context.Target, await context.FetchAsync(ReadCurrent));
        var authority = NodeCertificate.EndOfClusterAuthority(current);
        var shorter = current.Where(c => c.IsShort(context.Spec.CertificateYears, authority)).Select(c => c.RenewedAs).ToHashSet();
        List<string> names = [.. Names.Where(shorter.Contains)];
        if (names.Count == 0)
        {
            await context.SayAsync(UpgradeStepMessages.CertificatesKept(context.Spec.CertificateYears));
            return;
        }

        await context.SayAsync(UpgradeStepMessages.CertificatesShort(names));
        await RenewMasterCertificates.RenewAsync(context, new CertificateRenewal(names));
    }
}
