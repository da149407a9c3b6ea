using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Keeps plans from writing older registries or an older proxy over newer ones.</summary>
internal static class PullGuard
{
    /// <summary>The risk that users accept to give nodes the plan's registries, although they have newer ones.</summary>
    public const string OlderRegistries = "older-registries";

    /// <summary>Like <see cref="OlderRegistries"/>, for the proxy.</summary>
    public const string OlderProxy = "older-proxy";

    /// <summary>What a request asks for if its user has seen an older record. What it leaves alone stays as nodes have it.</summary>
    public static ClusterSpec Rebase(CaughtUpRecord record, ChangeSettings change, ClusterSpec wanted)
    {
        if (AsksForRecord(record, change))
        {
            return wanted;
        }

        var seen = record.Recorded;
        var newer = record.Spec;
        if (!PullSetting.Proxy.Differs(wanted, seen))
        {
            wanted = PullSetting.Proxy.With(wanted, newer);
        }
        else if (
            wanted.ImageProxy is { } proxy
            && newer.ImageProxy is { } other
            && proxy.Url == other.Url
            && KeepsLogin(proxy, seen.ImageProxy)
        )
        {
            wanted = wanted with { ImageProxy = proxy with { User = other.User, Password = other.Password } };
        }

        if (!PullSetting.Registries.Differs(seen, newer))
        {
            return wanted;
        }

        var hosts = (newer.Registries ?? []).Concat(wanted.Registries ?? []).Select(r => r.Host).Distinct();
        var merged = hosts.Select(host => Merge(In(seen, host), In(wanted, host), In(newer, host))).OfType<Registry>().ToList();
        return wanted with { Registries = merged.Count > 0 ? merged : null };
    }

    /// <summary>The change that completes a stopped request, and leaves what nodes have got without a known request.</summary>
    public static SettingsChange Complete(CaughtUpRecord record, ChangeSettings change, SettingsChange settings)
    {
        // Only a setting that differs is written on all nodes.
        foreach (var setting in PullSettings.All.Where(s => !s.Differs(settings.Before, settings.After)).ToList())
        {
            settings = settings with { Before = setting.With(settings.Before, record.Recorded) };
        }

        var unchanged = record.Ahead.Keys.Where(s => !s.Differs(settings.Before, settings.After));
        return settings with { LeftAlone = AsksForRecord(record, change) ? [] : [.. unchanged] };
    }

    /// <summary>The plan's sentences about the settings that it does not write.</summary>
    public static Message? Notice(CaughtUpRecord record, IEnumerable<PullSetting> leftAlone) =>
        ChangesMessages.Together([
            .. leftAlone.Select(s => InstalledMessages.LeavesPullSetting(s, record.Ahead[s].Select(n => n.NodeName))),
        ]);

    /// <exception cref="ConflictException">The plan gives a node older settings, and the user has not accepted that.</exception>
    public static async Task CheckAsync(
        PlannerServices services,
        CaughtUpRecord record,
        ClusterChange change,
        Plan plan,
        CancellationToken cancellationToken
    )
    {
        List<Risk> risks = [];
        foreach (var setting in PullSettings.All.Where(s => Writes(s, change, plan)))
        {
            var name = setting == PullSetting.Registries ? OlderRegistries : OlderProxy;
            if (setting.Differs(record.Recorded, record.Spec) && !setting.Differs(record.Recorded, plan.Spec))
            {
                risks.Add(new(name, InstalledMessages.UndoesPullSetting(setting)));
            }
            else if (record.Ahead.TryGetValue(setting, out var ahead) && !await IsEnteredAgainAsync(setting, ahead))
            {
                risks.Add(new(name, InstalledMessages.OverwritesPullSetting(setting, ahead.Select(n => n.NodeName))));
            }
        }

        AcceptedRisks.Require(risks, change);

        async Task<bool> IsEnteredAgainAsync(PullSetting setting, List<ClusterMember> ahead)
        {
            if (change is not ChangeSettings)
            {
                return false;
            }

            var (same, other) = await PullComparison.ReadAsync(services, change.ClusterId, setting, plan.Spec, ahead, cancellationToken);
            return same.Count > other.Count;
        }
    }

    // A node that joins, or that gets another runtime, has only the plan's settings afterwards, even if those are none.
    private static bool Writes(PullSetting setting, ClusterChange change, Plan plan)
    {
        var step = setting == PullSetting.Registries ? new ConfigureRegistries().Key : new ConfigureImageProxy().Key;
        return plan.Stages.Any(s => s.Step == step)
            || plan.Joining().Any()
            || change is ChangeRuntime
            || (change is UpgradeCluster && setting == PullSetting.Registries);
    }

    // A request that changes nothing can only be meant to bring the nodes back to the record.
    private static bool AsksForRecord(CaughtUpRecord record, ChangeSettings change) =>
        change.Revert.Count == 0 && SettingsDifference.Of(record.Recorded, change.Settings).Length == 0;

    private static bool KeepsLogin(ImageProxy wanted, ImageProxy? seen) => (wanted.User, wanted.Password) == (seen?.User, seen?.Password);

    private static Registry? In(ClusterSpec spec, string host) => spec.Registries?.FirstOrDefault(r => r.Host == host);

    private static Registry? Merge(Registry? seen, Registry? wanted, Registry? newer)
    {
        if (seen is null || wanted is null)
        {
            return seen is null ? wanted ?? newer : null;
        }

        var keepsMirrors = wanted.Mirrors.SequenceEqual(seen.Mirrors);
        var keepsCa = wanted.Ca == seen.Ca;
        var keepsLogin = (wanted.User, wanted.Password) == (seen.User, seen.Password);
        if (newer is null)
        {
            return keepsMirrors && keepsCa && keepsLogin ? null : wanted;
        }

        return (keepsLogin ? newer : wanted) with
        {
            Mirrors = keepsMirrors ? newer.Mirrors : wanted.Mirrors,
            Ca = keepsCa ? newer.Ca : wanted.Ca,
        };
    }
}
