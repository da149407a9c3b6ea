using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The serving certificate of kubelet's API, signed by the cluster's CA and valid as long as the others. kubelet itself would sign one for
/// a year and never renew it. The step checks the certificate that kubelet presents. New nodes already have theirs (<see
/// cref="MasterFiles"/>, <see cref="JoinWorker"/>). kubelet renews its client certificate itself through the controller manager. The step
/// renews it only on request, or if it is valid for less time than the cluster's other certificates.
/// </summary>
internal sealed class IssueKubeletCertificates : IStep<CertificateRenewal>
{
    private const string ServingFile = "/var/lib/kubelet/pki/kubelet.crt";

    private static readonly CheckCommand IsServed = new("served");
    private static readonly ReadCommand ReadCurrent = new("current");
    private static readonly ChangeCommand Write = new("write");

    public string Key => "kubelet-certificate";

    public Message Title => CertificateStepMessages.IssueKubeletCertificatesTitle;

    public bool Restarts => true;

    public CertificateRenewal DefaultArguments(PlanInput input) => new([]);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, CertificateRenewal arguments) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            IsServed.Plan(
                CertificateStepMessages.CheckKubeletCertificate,
                ShellScript.Text(
                    "kubelet-certificate-state",
                    ("ADDRESS", target.Address),
                    ("FOREIGN", CertificateStepMessages.ForeignCertificate.English)
                )
            ),
            KubeletFiles.PlanAuthority,
            ReadCurrent.Plan(CertificateStepMessages.ReadKubeletValidity, CertificateScript.Text),
            Write.Plan(
                CertificateStepMessages.WriteKubeletCertificates,
                ShellScript.Text("write-kubelet-certificates"),
                input: CertificateStepMessages.KubeletCertificatesAsArchive
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        var replace = context.Arguments<CertificateRenewal>().Names.Contains(RenewableCertificate.Kubelet);
        var served = !replace && await IsServedAsync(context);
        var current = CertificateScript.Parse(context.Target, await context.FetchAsync(ReadCurrent));
        var ca = NodeCertificate.EndOfClusterAuthority(current);
        bool IsShort(string file) => current.Any(c => c.File == file && c.IsShort(context.Spec.CertificateYears, ca));
        if (served && !IsShort(ServingFile) && !IsShort(KubeletFiles.ClientFile))
        {
            await context.SayAsync(CertificateStepMessages.KubeletCertificateIsValid);
            return;
        }

        var extent = replace || IsShort(KubeletFiles.ClientFile) ? KubeletFiles.Extent.Client : KubeletFiles.Extent.Serving;
        var master = context.Target.Role == NodeRole.ControlPlane ? context.Target : await context.HealthyControlPlaneAsync();
        var signed = await KubeletFiles.SignAsync(context, master, extent);
        await context.ChangeAsync(Write, input: signed);
        await context.UntilAsync(
            new Wait(
                CertificateStepMessages.KubeletServesNewCertificate,
                TimeSpan.FromMinutes(2),
                CertificateStepMessages.KubeletIsStarting
            ),
            async () => await context.WhyNotAsync(IsServed)
        );
    }

    // kubeadm init ends with a restart of kubelet, which then needs some seconds. If it does not respond at all, its certificate can be the
    // reason.
    private static async Task<bool> IsServedAsync(StepContext context)
    {
        var (startTime, isServed) = (context.Time.GetTimestamp(), false);
        await context.UntilAsync(
            new Wait(CertificateStepMessages.KubeletResponds, TimeSpan.FromMinutes(2), CertificateStepMessages.KubeletIsStarting),
            async () =>
            {
                var whyNot = await context.WhyNotAsync(IsServed);
                isServed = whyNot is null;
                var isForeign = whyNot == CertificateStepMessages.ForeignCertificate.English;
                return isForeign || context.Time.GetElapsedTime(startTime) > TimeSpan.FromMinutes(1) ? null : whyNot;
            }
        );
        return isServed;
    }
}
