using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>One row of the crash matrix: which fault, and where.</summary>
internal sealed record CrashPoint(FaultPoint Place, CrashFault Fault)
{
    /// <summary>Every stage of a cluster's creation, with the host and the command that are disturbed.</summary>
    private static readonly (string Stage, string Host, string Command, double After)[] Stages =
    [
        ("claim-host", "h4", Change, 1),
        ("kernel-settings", "h4", Change, 1),
        ("swap-off", "h4", Look, 1),
        ("firewall", "h4", Look, 1),
        ("api-server-name", "h4", Change, 1),
        ("send-package", "h4", Look, 1),
        ("container-runtime", "h4", Change, 1),
        ("kubernetes-binaries", "h4", Change, 1),
        ("import-images", "h4", Change, 1),
        ("check-settings", "h1", Look, 1),
        ("kubeadm-init", "h1", "kubeadm init --config", 3),
        ("pod-network", "h1", Change, 1),
        ("join-control-plane", "h2", "kubeadm join --config", 2),
        ("join-control-plane", "h3", "kubeadm join --config", 4),
        ("finish-join", "h2", "kubeadm join --config", 1),
        ("expired-leases", "h2", PatchLease, 1),
        // Not h2, which has nothing to do here after a restart in the previous stage.
        // A master often has no connection to another one, which leaves nothing to change.
        ("own-api-server", "h3", Look, 0),
        ("load-balancer", "h4", Change, 1),
        ("join-worker", "h4", "kubeadm join --config", 1),
        ("kubectl", "h2", Change, 1),
        ("kubelet-certificate", "h4", Look, 1),
        ("delete-staged-files", "h4", Change, 1),
        ("verify-node", "h4", Look, 1),
        ("etcd-probes", "h2", Change, 1),
        ("verify-cluster", "h1", Look, 1),
    ];

    /// <summary>The stages of an upgrade that do not exist in a creation.</summary>
    private static readonly (string Stage, string Host, string Command, double After)[] UpgradeStages =
    [
        ("upgrade-check-host", "h4", Look, 1),
        ("upgrade-snapshot", "h3", Change, 1),
        ("lists-without-h2", "h4", Change, 1),
        ("upgrade-control-plane-h2", "h2", "/bin/kubeadm upgrade", 2),
        ("upgrade-node-h2", "h2", "systemctl restart kubelet", 1),
        ("verify-node-h2", "h2", Look, 1),
        ("upgrade-control-plane-h3", "h3", "/bin/kubeadm upgrade", 6),
        ("move-dns-pods-h1", "h1", "cordon h1", 1),
        ("upgrade-control-plane-h1", "h1", "/bin/kubeadm upgrade", 10),
        ("keep-certificate-validity-h1", "h1", Look, 1),
        ("lists-with-all", "h4", Change, 1),
        ("cordon-workers", "h4", "cordon h4", 1),
        ("upgrade-workers", "h4", "/bin/kubeadm upgrade", 1),
        ("verify-upgrade", "h3", Look, 1),
    ];

    /// <summary>The stages of a maintenance that do not exist in a creation: those of the second master, and those of a worker.</summary>
    private static readonly (string Stage, string Host, string Command, double After)[] MaintenanceStages =
    [
        ("lists-without-2", "h4", Change, 1),
        ("enter-maintenance-2", "h2", "cordon h2", 1),
        ("drain-node-2", "h2", "drain h2", 1),
        ("run-command-2", "h2", Change, 1),
        ("restart-host-2", "h2", Change, 1),
        ("verify-node-2", "h2", Look, 1),
        ("uncordon-node-2", "h2", "uncordon h2", 1),
        ("lists-with-2", "h4", Change, 1),
        ("enter-maintenance", "h4", "cordon h4", 1),
        ("drain-node", "h4", "drain h4", 1),
        ("run-command", "h4", Change, 1),
        ("restart-host", "h4", Change, 1),
        ("uncordon-node", "h4", "uncordon h4", 1),
    ];

    /// <summary>The stages of a change of settings. The masters are hit at different times of their restarts.</summary>
    private static readonly (string Stage, string Host, string Command, double After)[] SettingsStages =
    [
        ("lists-without-h2", "h4", Change, 1),
        ("configure-control-plane-h2", "h2", "init phase", 1),
        ("configure-control-plane-h3", "h3", "init phase", 5),
        ("configure-control-plane-h1", "h1", "init phase", 11),
        ("lists-with-all", "h4", Change, 1),
        ("configure-kubelet-first", "h4", Change, 3),
        ("configure-kubelet-masters", "h2", Change, 3),
        ("store-settings", "h1", ReplaceMap, 1),
    ];

    private static readonly (string Stage, string Host, string Command, double After)[] RestoreStages =
    [
        ("save-backup", "h1", Change, 0.2),
        ("verify-backup", "h1", "restore_snapshot", 2),
        ("prepare-restored-data", "h1", "restore_snapshot", 1),
        ("stop-for-restore", "h1", "stays_stopped", 1),
        ("start-restored", "h1", Change, 0.2),
        ("restart-kubelet", "h2", Change, 0.2),
        ("renew-pod-addresses", "h2", Change, 0),
        ("reconcile-restored", "h1", Change, 0.2),
        ("bind-kubeconfigs", "h1", Change, 0),
        ("files-of-backup", "h3", Change, 0),
        ("build-master", "h3", "init phase", 1),
        ("start-restored", "h3", Change, 0.2),
    ];

    private static readonly (string Stage, string Host, string Command, double After)[] TakeOverStages =
    [
        ("record-node", "h1", Change, 0),
        ("hold-system-packages", "h2", Change, 0),
        ("renew-certificates", "h1", Change, 0),
        ("store-edits", "h1", ReplaceMap, 0),
        ("take-over-kubelet-masters", "h1", Change, 2),
        ("take-over-kubelet", "h2", Change, 2),
        ("store-endpoint", "h1", Change, 0.2),
    ];

    private static readonly (string Stage, string Host, string Command, double After)[] RuntimeStages =
    [
        ("switch-runtime", "h2", Change, 2),
        ("add-containerd-h1", "h1", Change, 1),
        ("copy-docker-images-h1", "h1", Change, 1),
        ("switch-runtime-h1", "h1", Change, 5),
    ];

    private static readonly (string Stage, string Host, string Command, double After)[] ExtensionStages =
    [
        ("extend-cas", "h1", ReplaceCopies, 0),
        ("copy-cas", "h2", ReplaceCopies, 0),
        ("lists-without-h1", "h4", Change, 0.2),
        ("renew-certificates-h2", "h2", Change, 1),
        ("kubelet-certificate-h3", "h3", Change, 0.5),
        ("await-ready-pods-h1", "h1", Look, 0),
        ("publish-ca", "h1", ReplaceMap, 0),
        ("load-balancer-with-ca", "h4", Look, 0),
        ("confirm-extension", "h1", Look, 0),
    ];

    private static readonly (string Stage, string Host, string Command, double After)[] ExpiredExtensionStages =
    [
        ("restart-with-new-certificates", "h2", Change, 0),
        ("await-control-plane", "h3", Look, 0),
        ("restart-network-pods", "h1", Change, 0),
    ];

    // Each host of a cleaning is disturbed in another of its commands.
    private static readonly (string Stage, string Host, string Command, double After)[] CleaningStages =
    [
        ("clean-host", "h2", "node_paths delete", 1),
        ("clean-host", "h5", "lasting_paths delete", 2),
        ("clean-host", "h3", "lasting_paths delete", 1),
        ("clean-host", "h1", "empty_own", 0.1),
        ("reset-node", "h5", "node_paths delete", 2),
    ];

    // The path of the fence's file is in every changing command.
    private const string Change = "/var/lib/clusterpanel/lease.new";
    private const string Look = "";
    private const string ReplaceCopies = "read -r old new";
    private const string PatchLease = "patch lease";
    private const string ReplaceMap = "replace -f -";

    /// <summary>The fault at that moment of every stage.</summary>
    public static IReadOnlyList<CrashPoint> Everywhere(CrashFault fault, FaultMoment when) =>
        [.. Stages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The same in an upgrade.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInUpgrade(CrashFault fault, FaultMoment when) =>
        [.. UpgradeStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The same in a maintenance.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInMaintenance(CrashFault fault, FaultMoment when) =>
        [.. MaintenanceStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The same in a change of settings.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInSettings(CrashFault fault, FaultMoment when) =>
        [.. SettingsStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The points of a restore in place, and on h3 those of one onto that host.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInRestore(CrashFault fault, FaultMoment when) =>
        [.. RestoreStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The points of a take-over.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInTakeOver(CrashFault fault, FaultMoment when) =>
        [.. TakeOverStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The points of a change from Docker to containerd.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInRuntimeChange(CrashFault fault, FaultMoment when) =>
        [.. RuntimeStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The points of an extension of the CAs.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInExtension(CrashFault fault, FaultMoment when) =>
        [.. ExtensionStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>The points that an extension has only if the CAs have expired.</summary>
    public static IReadOnlyList<CrashPoint> EverywhereInExtensionAfterExpiry(CrashFault fault, FaultMoment when) =>
        [.. ExpiredExtensionStages.Select(s => At(s.Stage, s.Host, fault, when))];

    /// <summary>One point. In the stages of changes, it is a command that changes something.</summary>
    public static CrashPoint At(string stage, string host, CrashFault fault, FaultMoment when)
    {
        var (_, _, command, after) = Stages
            .Concat(UpgradeStages)
            .Concat(MaintenanceStages)
            .Concat(SettingsStages)
            .Concat(RestoreStages)
            .Concat(TakeOverStages)
            .Concat(RuntimeStages)
            .Concat(ExtensionStages)
            .Concat(ExpiredExtensionStages)
            .Concat(CleaningStages)
            .Where(s => s.Stage == stage)
            .OrderByDescending(s => s.Host == host)
            .FirstOrDefault((stage, host, Change, 1));
        var action = fault == CrashFault.KillPanel ? FaultAction.Kill : FaultAction.Wait;
        return new(
            new FaultPoint(stage, host, when, action)
            {
                Command = command,
                // Masters run kubectl for the host: commands that end with its node's name, and changes of Leases and ConfigMaps.
                OnMaster = command.EndsWith($" {host}", StringComparison.Ordinal) || command is PatchLease or ReplaceMap,
                After = TimeSpan.FromSeconds(after),
            },
            fault
        );
    }
}
