using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Renews those certificates of a master that are valid for less time than the cluster's others. kubeadm creates some again when it
/// upgrades a master, such as admin.conf for Kubernetes 1.29, and somebody may have renewed others with kubeadm.
/// </summary>
public sealed class KeepCertificateValidity : IStep
{
    private const string CurrentKey = "current";

    private static readonly IReadOnlyList<string> Names = [.. RenewableCertificate.All.Select(c => c.Name)];

    /// <inheritdoc/>
    public string Key => "keep-certificate-validity";

    /// <inheritdoc/>
    public Message Title => CertificateStepMessages.KeepCertificateValidityTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read(CurrentKey, UpgradeStepMessages.ReadMasterCertificates, CertificateScript.Text),
            .. new RenewMasterCertificates().Commands(input, target, new CertificateRenewal(Names)),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var current = CertificateScript.Parse(context.Target, await context.FetchAsync(CurrentKey, cancellationToken));
        var authority = current.Where(c => c.File == "/etc/kubernetes/pki/ca.crt").Select(c => (DateTimeOffset?)c.Ends).Max();
        var shorter = current.Where(c => c.IsShort(context.Spec.CertificateYears, authority)).Select(c => c.RenewedAs).ToHashSet();
        List<string> names = [.. Names.Where(shorter.Contains)];
        if (names.Count == 0)
        {
            await context.SayAsync(UpgradeStepMessages.CertificatesKept(context.Spec.CertificateYears), cancellationToken);
            return;
        }

        await context.SayAsync(UpgradeStepMessages.CertificatesShort(names), cancellationToken);
        await RenewMasterCertificates.RenewAsync(context, new CertificateRenewal(names), cancellationToken);
    }
}
