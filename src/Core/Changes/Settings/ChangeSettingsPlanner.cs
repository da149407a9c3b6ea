using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeSettingsPlanner(PlannerServices services)
    : RecordPlanner<ChangeSettings>(DeploymentKind.ChangeSettings, "cluster.settings")
{
    // A patch or a file can run anything as root on every master.
    public override Message? Confirms => ChangeSettingsMessages.Act;

    protected override async Task ValidateAsync(Cluster cluster, ChangeSettings change, CancellationToken cancellationToken)
    {
        if (change.Revision is { } revision && revision != SettingsDifference.Revision(cluster.Spec))
        {
            throw new ConflictException(ChangeSettingsMessages.ChangedMeanwhile);
        }

        await ResolveAsync(cluster, change, new(cluster.Spec, cluster.Spec), cancellationToken);
    }

    protected override async Task<Plan> PlanAsync(
        Cluster cluster,
        ChangeSettings change,
        CaughtUpRecord record,
        CancellationToken cancellationToken
    )
    {
        var (stored, wanted) = await ResolveAsync(cluster, change, record, cancellationToken);
        var found = await services.ReadEditsAsync(cluster.Id, stored, cancellationToken);
        var (settings, edits) = await found.ForSettingsAsync(
            change,
            wanted,
            c => services.Encryption.CompleteAsync(cluster.Id, record.Complete(c), cancellationToken),
            cancellationToken
        );
        settings = PullGuard.Complete(record, change, settings);
        await NewPaths.CheckAsync(settings, services.Members, cancellationToken);
        var etcd = await services.Health.ReadEtcdStateAsync(stored, cancellationToken);
        var state = await services.Running.ReadStateAsync(cluster, cancellationToken);
        settings = settings with { IsUpgrading = UpgradePath.IsIncomplete(stored.ControlPlane, stored, state.Nodes) };
        ThrowIfKubeadmIsTooOld(stored, settings, state);
        var master = state.RespondingMaster(stored);
        var network = await new NetworkSettings(services, master).ReadAsync(change, settings, cancellationToken);
        settings = settings with { After = network.In(settings.After) };
        var opensFirewalls =
            network.Firewalled.Count > 0 || (wanted.WorkloadsOnMasters && !stored.WorkloadsOnMasters && Traefik.IsIn(stored));
        var package = network.WithMetalLb
            ?? (opensFirewalls ? await services.Joining.PackageForFirewallsAsync(stored, cancellationToken) : null);
        var hardening = await new HardeningCheck(services, cluster, master).CheckAsync(settings, cancellationToken);
        var plan = ChangeSettingsPlan.Build(cluster.Id, settings, etcd, edits, package, network);
        var ignored = OwnConfiguration.Read(change.Settings.KubeadmConfiguration, stored.Version, [])?.Ignored;
        var upgrade = UpgradePath.IsIncomplete(stored.Members, stored, state.Nodes)
            ? ChangeSettingsMessages.UpgradeRemains(stored.Version.ToString())
            : null;
        return plan with
        {
            Warning = ChangesMessages.Together(upgrade, plan.Warning, hardening, ignored, PullGuard.Notice(record, settings.LeftAlone)),
        };
    }

    private async Task<(ClusterSpec Stored, ClusterSpec Wanted)> ResolveAsync(
        Cluster cluster,
        ChangeSettings change,
        CaughtUpRecord record,
        CancellationToken cancellationToken
    )
    {
        var stored = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var wanted = record.Rebase(Wanted(stored, change.Settings));
        wanted = PullGuard.Rebase(record, change, wanted);
        InvalidInputException.ThrowIfAny(SettingsRules.Check(wanted, stored));
        return (stored, await services.Secrets.IdentifyAsync(cluster.Id, wanted, cancellationToken));
    }

    // The older kubeadm of another master cannot read a configuration that the first has converted.
    private static void ThrowIfKubeadmIsTooOld(ClusterSpec stored, SettingsChange settings, ClusterState state)
    {
        var older = state
            .Nodes.Where(n => KubernetesVersion.TryParse(n.Version, out var own) && KubeadmApi.For(own) != KubeadmApi.For(stored.Version))
            .Select(n => n.Name);
        var unable = stored
            .ControlPlane.IntersectBy(older, m => m.NodeName)
            .FirstOrDefault(m => ChangedComponents.On(m, settings).Count > 0);
        if (unable is not null && stored.ControlPlane.Count() > 1)
        {
            throw new ConflictException(ChangeSettingsMessages.KubeadmTooOld(unable.NodeName, stored.Version.ToString()));
        }
    }

    private static ClusterSpec Wanted(ClusterSpec stored, ClusterSettings settings)
    {
        List<FieldError> errors = [];
        var own = OwnConfiguration.Read(settings.KubeadmConfiguration, stored.Version, errors);
        var names = own?.ServerNames.Except(MasterCertificates.Sans(stored)) ?? [];
        errors.AddRange(names.Select(n => new FieldError(OwnConfiguration.Field, ChangeSettingsMessages.NameNeedsCertificates(n))));
        InvalidInputException.ThrowIfAny(errors);
        var wanted = stored with
        {
            Patches = settings.Patches,
            WithoutKubeProxy = settings.WithoutKubeProxy,
            WithoutCoreDns = settings.WithoutCoreDns,
            WorkloadsOnMasters = settings.WorkloadsOnMasters,
            LoadBalancerIps = settings.LoadBalancerIps,
            Metrics = settings.Metrics,
            Files = settings.Files,
            AuditLog = settings.AuditLog,
            EncryptsSecrets = settings.EncryptsSecrets,
            Hardening = HardenedSettings.For(settings.Hardening, stored.Version),
            Registries = settings.Registries,
            ImageProxy = settings.ImageProxy,
        };
        return OwnConfiguration.Store(own, wanted);
    }
}
