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
public sealed class IssueKubeletCertificates : IStep<CertificateRenewal>
{
    private const string Right = "right";
    private const string ServingFile = "/var/lib/kubelet/pki/kubelet.crt";

    /// <inheritdoc/>
    public string Key => "kubelet-certificate";

    /// <inheritdoc/>
    public Message Title => CertificateStepMessages.IssueKubeletCertificatesTitle;

    /// <inheritdoc/>
    public CertificateRenewal DefaultArguments(PlanInput input) => new([]);

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, CertificateRenewal arguments) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            PlannedCommand.Read(
                "served",
                CertificateStepMessages.CheckKubeletCertificate,
                ShellScript.Text(
                    "kubelet-certificate-state",
                    ("ADDRESS", target.Address),
                    ("FOREIGN", CertificateStepMessages.ForeignCertificate.English)
                )
            ),
            KubeletFiles.Authority,
            PlannedCommand.Read("current", CertificateStepMessages.ReadKubeletValidity, CertificateScript.Text),
            PlannedCommand.Change(
                "write",
                CertificateStepMessages.WriteKubeletCertificates,
                ShellScript.Text("write-kubelet-certificates")
            ) with
            {
                Input = CertificateStepMessages.KubeletCertificatesAsArchive,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var served = await ReadServedAsync(context, cancellationToken) == Right;
        var current = CertificateScript.Parse(context.Target, await context.FetchAsync("current", cancellationToken));
        var ca = current.Where(c => c.File == "/etc/kubernetes/pki/ca.crt").Select(c => (DateTimeOffset?)c.Ends).Max();
        bool IsShort(string file) => current.Any(c => c.File == file && c.IsShort(context.Spec.CertificateYears, ca));
        var replace = context.Arguments<CertificateRenewal>().Names.Contains(RenewableCertificate.Kubelet);
        if (served && !replace && !IsShort(ServingFile) && !IsShort(KubeletFiles.ClientFile))
        {
            await context.SayAsync(CertificateStepMessages.KubeletCertificateIsValid, cancellationToken);
            return;
        }

        var extent = replace || IsShort(KubeletFiles.ClientFile) ? KubeletFiles.Extent.Client : KubeletFiles.Extent.Serving;
        var master =
            context.Target.Role == NodeRole.ControlPlane ? context.Target : await context.HealthyControlPlaneAsync(cancellationToken);
        var signed = await KubeletFiles.SignAsync(context, master, extent, cancellationToken);
        await context.ChangeAsync("write", cancellationToken, input: signed);
        await context.UntilAsync(
            new Wait(
                CertificateStepMessages.KubeletServesNewCertificate,
                TimeSpan.FromMinutes(2),
                CertificateStepMessages.KubeletIsStarting
            ),
            async token => await context.ReadAsync("served", token) is var result && result == Right ? null : result,
            cancellationToken
        );
    }

    // kubeadm init ends with a restart of kubelet, which then needs some seconds. If it does not respond at all, its certificate can be the
    // reason.
    private static async Task<string> ReadServedAsync(StepContext context, CancellationToken cancellationToken)
    {
        var (startTime, served) = (context.Time.GetTimestamp(), "");
        await context.UntilAsync(
            new Wait(CertificateStepMessages.KubeletResponds, TimeSpan.FromMinutes(2), CertificateStepMessages.KubeletIsStarting),
            async token =>
            {
                served = await context.ReadAsync("served", token);
                var isSigned = served == Right || served == CertificateStepMessages.ForeignCertificate.English;
                return isSigned || context.Time.GetElapsedTime(startTime) > TimeSpan.FromMinutes(1) ? null : served;
            },
            cancellationToken
        );
        return served;
    }
}
