using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Renews certificates of a master with its own CAs, restarts the components that use them, and verifies the certificates that they
/// present. The contents stay the same, as with <c>kubeadm certs renew</c>. Needs no API server, because an expired certificate may have
/// stopped it.
/// </summary>
public sealed class RenewMasterCertificates : IStep<CertificateRenewal>
{
    private const string Renew = "renew-",
        Restart = "restart-",
        Served = "served",
        Admin = "admin.conf";

    /// <inheritdoc/>
    public string Key => "renew-certificates";

    /// <inheritdoc/>
    public Message Title => CertificateStepMessages.RenewMasterCertificatesTitle;

    /// <inheritdoc/>
    public CertificateRenewal DefaultArguments(PlanInput input) => new([]);

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, CertificateRenewal arguments)
    {
        var selected = Selected(input.Spec, arguments);
        return
        [
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            EtcdCommands.Command,
            PlannedCommand.Read("files", CertificateStepMessages.ReadMasterCertificates, ShellScript.Text("read-master-files")),
            .. arguments.NewSans ? [MasterFiles.Sans] : Array.Empty<PlannedCommand>(),
            .. selected.Count > 0 ? [Backup] : Array.Empty<PlannedCommand>(),
            .. selected.Select(Write),
            .. RenewableCertificate.Restarted(arguments.Names).Select(RestartOf),
            PlannedCommand.Read(Served, CertificateStepMessages.ReadServedCertificate, ServedCertificate.Script) with
            {
                Input = CertificateStepMessages.PortAndServerName,
            },
        ];
    }

    private static List<RenewableCertificate> Selected(ClusterSpec spec, CertificateRenewal arguments) =>
        [
            .. RenewableCertificate.All.Where(c =>
                arguments.Names.Contains(c.Name) && (c.Name != "super-admin.conf" || spec.Version.Release.HasSuperAdmin)
            ),
        ];

    private static PlannedCommand Backup { get; } =
        PlannedCommand.Change("backup", CertificateStepMessages.BackUpFiles, ShellScript.Text("back-up-certificates"));

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        RenewAsync(context, context.Arguments<CertificateRenewal>(), cancellationToken);

    /// <summary>Renews certificates for which the plan has the commands of this step.</summary>
    internal static async Task RenewAsync(StepContext context, CertificateRenewal arguments, CancellationToken cancellationToken)
    {
        var restarted = RenewableCertificate.Restarted(arguments.Names).ToList();
        if (restarted.Contains("etcd"))
        {
            // The other members need a majority while this master's etcd restarts. If its etcd is down anyway, there is no wait.
            await EtcdCommands.OthersHealthyAsync(context, cancellationToken);
        }

        var signed = await WriteAsync(context, arguments, cancellationToken);
        foreach (var component in restarted)
        {
            await context.ChangeAsync(Restart + component, cancellationToken);
            await WaitForComponentAsync(context, component, cancellationToken);
        }

        await VerifyServedAsync(context, arguments, signed, cancellationToken);
    }

    private static PlannedCommand Write(RenewableCertificate certificate)
    {
        string[] files = certificate.IsKubeconfig ? [certificate.File] : [certificate.File + ".key", certificate.File + ".crt"];
        return PlannedCommand.Change(
            Renew + certificate.Name,
            CertificateStepMessages.Renew(certificate),
            ShellScript.Text(
                "write-renewed-files",
                ("MOVE_FILES", string.Join('\n', files.Select(f => $"mv -f \"$new/{f[(f.LastIndexOf('/') + 1)..]}\" /etc/kubernetes/{f}")))
            )
        ) with
        {
            Input = certificate.IsKubeconfig ? CertificateStepMessages.KubeconfigAsArchive : CertificateStepMessages.CertificateAsArchive,
        };
    }

    // kubelet restarts the container of a static pod. Moving the manifest away and back would take three times as long.
    private static PlannedCommand RestartOf(string component) =>
        PlannedCommand.Change(
            Restart + component,
            CertificateStepMessages.Restart(component),
            ShellScript.Text(
                "restart-component",
                ("FUNCTIONS", component == "etcd" ? EtcdText.HandOver : ShellScript.Text("container-functions")),
                ("COMPONENT", component)
            )
        ) with
        {
            Timeout = TimeSpan.FromMinutes(4),
        };

    private static async Task<FileArchive> WriteAsync(
        StepContext context,
        CertificateRenewal arguments,
        CancellationToken cancellationToken
    )
    {
        var signed = new FileArchive();
        var selected = Selected(context.Spec, arguments);
        if (selected.Count == 0)
        {
            return signed;
        }

        var archive = (await context.FetchAsync("files", cancellationToken)).RawOutput;
        var currentFiles = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes", () => FileArchive.Read(archive));
        var sans = arguments.NewSans
            ? MasterFiles.ReadSans(
                context.Target,
                (await context.FetchAsync(MasterFiles.SansKey, cancellationToken, context.Target)).Output
            )
            : null;
        var renewed = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes", () =>
            selected.ToDictionary(
                c => c,
                c => MasterFiles.Renew(c, context.Spec, context.Target, currentFiles, sans, context.Time.GetUtcNow(), context.Keys)
            )
        );

        // Checked before any change. If this fails, the file does not come from this cluster's kubeadm.
        var admin = renewed.FirstOrDefault(m => m.Key.Name == Admin).Value is { } adminFiles
            ? await ClusterCa.TakeAsync(context, adminFiles[Admin], cancellationToken)
            : null;
        await context.ChangeAsync("backup", cancellationToken);
        foreach (var certificate in selected)
        {
            if (renewed[certificate] is not { } files)
            {
                await context.SayAsync(CertificateStepMessages.CertificateIsNotOnMaster(certificate), cancellationToken);
                continue;
            }

            await context.ChangeAsync(Renew + certificate.Name, cancellationToken, input: files.ToTar());
            foreach (var name in files.Names)
            {
                signed[$"{certificate.Name}/{name}"] = files[name];
            }

            if (certificate.Name == Admin)
            {
                await context.Kubeconfig.SaveAsync(admin!, cancellationToken);
            }
        }

        return signed;
    }

    private static Task WaitForComponentAsync(StepContext context, string component, CancellationToken cancellationToken) =>
        component switch
        {
            "etcd" => EtcdCommands.HealthyAsync(context, cancellationToken),
            "kube-apiserver" => context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken),
            "kube-controller-manager" => WaitForPortAsync(context, component, "127.0.0.1", 10257, null, cancellationToken),
            _ => WaitForPortAsync(context, component, "127.0.0.1", 10259, null, cancellationToken),
        };

    private static async Task VerifyServedAsync(
        StepContext context,
        CertificateRenewal arguments,
        FileArchive signed,
        CancellationToken cancellationToken
    )
    {
        (string Name, string File, int Port)[] served =
        [
            ("apiserver", "apiserver.crt", context.Spec.ApiServerPort),
            ("etcd-server", "server.crt", 2379),
            ("etcd-peer", "peer.crt", 2380),
        ];
        foreach (var (name, file, port) in served.Where(s => arguments.Names.Contains(s.Name)))
        {
            await WaitForPortAsync(context, name, context.Target.Address, port, signed[$"{name}/{file}"], cancellationToken);
        }
    }

    // Checks the presented certificate, because a process may not have read the new file.
    private static Task WaitForPortAsync(
        StepContext context,
        string what,
        string address,
        int port,
        string? expected,
        CancellationToken cancellationToken
    ) =>
        context.UntilAsync(
            new Wait(
                expected is null
                    ? CertificateStepMessages.PortServesAgain(port, what)
                    : CertificateStepMessages.PortServesNewCertificate(port, what),
                TimeSpan.FromMinutes(2),
                CertificateStepMessages.ComponentIsStarting
            ),
            async token =>
            {
                using var presented = await ReadServedAsync(context, address, port, token);
                return presented is null ? CertificateStepMessages.PortIsUnresponsive(port)
                    : expected is not null && presented.ExportCertificatePem() != expected.TrimEnd('\n')
                        ? CertificateStepMessages.PortServesOldCertificate(port, presented.NotAfter)
                    : null;
            },
            cancellationToken
        );

    private static async Task<X509Certificate2?> ReadServedAsync(
        StepContext context,
        string address,
        int port,
        CancellationToken cancellationToken
    )
    {
        var (host, name) = (context.Target.HostName, context.Spec.ApiServerName);
        try
        {
            await using var forward = await context.ForwardAsync(context.Target, address, port, cancellationToken);
            return await ServedCertificate.ReadAsync(forward, name, context.Time, cancellationToken);
        }
        catch (ForwardingForbiddenException)
        {
            var result = await context.TryReadAsync(Served, cancellationToken, input: ServedCertificate.Input(address, port, name));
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
