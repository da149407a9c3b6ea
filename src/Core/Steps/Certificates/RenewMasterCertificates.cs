using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Renews certificates of a master with its own CAs, restarts the components that use them, and verifies the certificates that they
/// present. The contents stay, as with <c>kubeadm certs renew</c>, and missing names return. Needs no API server, because an expired
/// certificate may have stopped it.
/// </summary>
internal sealed class RenewMasterCertificates : IStep<CertificateRenewal>
{
    private const string Admin = "admin.conf";

    private static readonly ReadCommand ReadFiles = new("files");
    private static readonly ReadCommand ReadServed = new("served");
    private static readonly ChangeCommand BackUp = new("backup");

    public string Key => "renew-certificates";

    public Message Title => CertificateStepMessages.RenewMasterCertificatesTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Renew;

    public bool Restarts => true;

    public CertificateRenewal DefaultArguments(PlanInput input) => new([]);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, CertificateRenewal arguments)
    {
        var selected = Selected(input.Spec, arguments);
        return
        [
            ApiReady.Plan(input.Spec),
            EtcdCommands.PlanMembers,
            ReadFiles.Plan(CertificateStepMessages.ReadMasterCertificates, ShellScript.Text("read-master-files")),
            .. arguments.NewSans ? [MasterFiles.PlanSans] : Array.Empty<PlannedCommand>(),
            .. selected.Count > 0 ? [PlanBackUp] : Array.Empty<PlannedCommand>(),
            .. selected.Select(PlanRenew),
            .. arguments.Restarted.Select(PlanRestart),
            ReadServed.Plan(
                CertificateStepMessages.ReadServedCertificate,
                ServedCertificate.Script,
                input: CertificateStepMessages.PortAndServerName
            ),
        ];
    }

    private static ChangeCommand Renew(RenewableCertificate certificate) => new("renew-" + certificate.Name);

    private static ChangeCommand Restart(string component) => new("restart-" + component);

    private static List<RenewableCertificate> Selected(ClusterSpec spec, CertificateRenewal arguments) =>
        [
            .. RenewableCertificate.All.Where(c =>
                arguments.Names.Contains(c.Name) && (c.Name != "super-admin.conf" || spec.Version.Release.HasSuperAdmin)
            ),
        ];

    private static PlannedCommand PlanBackUp { get; } =
        BackUp.Plan(CertificateStepMessages.BackUpFiles, ShellScript.Text("back-up-certificates"));

    public Task RunAsync(StepContext context) => RenewAsync(context, context.Arguments<CertificateRenewal>());

    /// <summary>Renews certificates for which the plan has the commands of this step.</summary>
    public static async Task RenewAsync(StepContext context, CertificateRenewal arguments)
    {
        if (arguments.WritesOnly)
        {
            await WriteAsync(context, arguments);
            return;
        }

        var restarted = arguments.Restarted.ToList();
        if (restarted.Contains("etcd"))
        {
            // The other members need a majority while this master's etcd restarts. If its etcd is down anyway, there is no wait.
            await EtcdCommands.OthersHealthyAsync(context);
        }

        var signed = await WriteAsync(context, arguments);
        foreach (var component in restarted)
        {
            await context.ChangeAsync(Restart(component));
            await WaitForComponentAsync(context, component);
        }

        await VerifyServedAsync(context, arguments, signed);
    }

    private static PlannedCommand PlanRenew(RenewableCertificate certificate)
    {
        string[] files = certificate.IsKubeconfig ? [certificate.File] : [certificate.File + ".key", certificate.File + ".crt"];
        var moves = files.Select(f => $"mv -f \"$new/{f[(f.LastIndexOf('/') + 1)..]}\" /etc/kubernetes/{f}");
        var script = ShellScript.Text("write-renewed-files", ("MOVE_FILES", string.Join('\n', moves)));
        var input = certificate.IsKubeconfig ? CertificateStepMessages.KubeconfigAsArchive : CertificateStepMessages.CertificateAsArchive;
        return Renew(certificate).Plan(CertificateStepMessages.Renew(certificate), script, input: input);
    }

    // kubelet restarts the container of a static pod. Moving the manifest away and back would take three times as long.
    private static PlannedCommand PlanRestart(string component) =>
        Restart(component)
            .Plan(
                CertificateStepMessages.Restart(component),
                ShellScript.Text(
                    "restart-component",
                    ("FUNCTIONS", component == "etcd" ? EtcdText.HandOver : ShellScript.Text("container-functions")),
                    ("COMPONENT", component)
                ),
                minutes: 4
            );

    private static async Task<FileArchive> WriteAsync(StepContext context, CertificateRenewal arguments)
    {
        var signed = new FileArchive();
        var selected = Selected(context.Spec, arguments);
        if (selected.Count == 0)
        {
            return signed;
        }

        var archive = (await context.FetchAsync(ReadFiles)).RawOutput;
        var currentFiles = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes", () => FileArchive.Read(archive));
        var sans = arguments.NewSans
            ? MasterFiles.ReadSans(context.Target, (await context.FetchAsync(MasterFiles.ListSans, context.Target)).Output)
            : null;

        // The master can have missed a revocation, and the panel's database can be older than one.
        var adminGroup = arguments.NewAdminGroup
            ? AdminGroup.Since(context.RequestedAt)
            : AdminGroup.Newest(await context.Kubeconfig.FindGroupAsync(), MasterFiles.UserOf(currentFiles.Find(Admin))?.Organization);
        var renewed = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes", () =>
            selected.ToDictionary(
                c => c,
                c =>
                    MasterFiles.Renew(
                        c,
                        context.Spec,
                        context.Target,
                        currentFiles,
                        sans,
                        context.Time.GetUtcNow(),
                        context.Keys,
                        adminGroup
                    )
            )
        );

        // Checked before any change. If this fails, the file does not come from this cluster's kubeadm.
        var admin = renewed.FirstOrDefault(m => m.Key.Name == Admin).Value is { } adminFiles
            ? await ClusterCa.TakeAsync(context, adminFiles[Admin])
            : null;
        await context.ChangeAsync(BackUp);
        foreach (var certificate in selected)
        {
            if (renewed[certificate] is not { } files)
            {
                await context.SayAsync(CertificateStepMessages.CertificateIsNotOnMaster(certificate));
                continue;
            }

            await context.ChangeAsync(Renew(certificate), input: files.ToTar());
            foreach (var name in files.Names)
            {
                signed[$"{certificate.Name}/{name}"] = files[name];
            }

            if (certificate.Name == Admin)
            {
                await context.Kubeconfig.SaveAsync(admin!);
            }
        }

        return signed;
    }

    private static Task WaitForComponentAsync(StepContext context, string component) =>
        component switch
        {
            "etcd" => EtcdCommands.HealthyAsync(context),
            "kube-apiserver" => context.UntilAsync(ApiReady.ForOwn, ApiReady.Check),
            "kube-controller-manager" => WaitForPortAsync(context, component, "127.0.0.1", 10257, null),
            _ => WaitForPortAsync(context, component, "127.0.0.1", 10259, null),
        };

    private static async Task VerifyServedAsync(StepContext context, CertificateRenewal arguments, FileArchive signed)
    {
        (string Name, string File, int Port)[] served =
        [
            ("apiserver", "apiserver.crt", context.Spec.ApiServerPort),
            ("etcd-server", "server.crt", 2379),
            ("etcd-peer", "peer.crt", 2380),
        ];
        foreach (var (name, file, port) in served.Where(s => arguments.Names.Contains(s.Name)))
        {
            await WaitForPortAsync(context, name, context.Target.Address, port, signed[$"{name}/{file}"]);
        }
    }

    // Checks the presented certificate, because a process may not have read the new file.
    private static Task WaitForPortAsync(StepContext context, string what, string address, int port, string? expected) =>
        context.UntilAsync(
            new Wait(
                expected is null
                    ? CertificateStepMessages.PortServesAgain(port, what)
                    : CertificateStepMessages.PortServesNewCertificate(port, what),
                TimeSpan.FromMinutes(2),
                CertificateStepMessages.ComponentIsStarting
            ),
            async () =>
            {
                using var presented = await ReadServedAsync(context, address, port);
                return presented is null ? CertificateStepMessages.PortIsUnresponsive(port)
                    : expected is not null && presented.ExportCertificatePem() != expected.TrimEnd('\n')
                        ? CertificateStepMessages.PortServesOldCertificate(port, presented.NotAfter)
                    : null;
            }
        );

    private static async Task<X509Certificate2?> ReadServedAsync(StepContext context, string address, int port)
    {
        var (host, name) = (context.Target.HostName, context.Spec.ApiServerName);
        try
        {
            await using var forward = await context.ForwardAsync(context.Target, address, port);
            return await ServedCertificate.ReadAsync(forward, name, context.Time, context.Stopped);
        }
        catch (ForwardingForbiddenException)
        {
            var result = await context.TryReadAsync(ReadServed, input: ServedCertificate.Input(address, port, name));
            return result.Succeeded
                ? ServedCertificate.Parse(host, result)
                : throw new CommandFailedException(
                    host,
                    CertificateStepMessages.ReadServedCertificate,
                    result.ExitCode,
                    result.LastLines(5)
                );
        }
    }
}
