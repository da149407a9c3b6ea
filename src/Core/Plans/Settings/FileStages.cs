using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>The stages for the files of a cluster's settings, and for its encryption key.</summary>
internal static class FileStages
{
    /// <summary>For masters that have not joined yet.</summary>
    public static void WriteFiles(this PlanBuilder plan, IEnumerable<ClusterMember> nodes)
    {
        var paths = SettingFiles.Paths(plan.Input.Spec);
        plan.Run(new WriteMasterFiles(), new FileDelivery(paths, [], Stages: false)).On(nodes.Masters()).When(paths.Count > 0);
    }

    /// <summary>For masters whose static pods start again.</summary>
    public static void WriteMissingFiles(this PlanBuilder plan, IEnumerable<ClusterMember> nodes) =>
        plan.Run(new WriteMasterFiles()).On(nodes.Masters()).Named("missing-files").When(SettingFiles.Paths(plan.Input.Spec).Count > 0);

    /// <summary>Before <see cref="ConfigureControlPlane"/>, also without files: it would take those of a failed change.</summary>
    public static StageBuilder StageFiles(this PlanBuilder plan, IReadOnlyList<ClusterMember> masters, SettingsChange change)
    {
        var changed = SettingFiles.Changed(change).ToList();
        var used = SettingFiles.Paths(change.Before).Concat(ComponentPaths.NeededWithVolumes(change.Before, change.Before.Version));
        // The keys were checked as the settings have them, so a server must not switch to a file with others.
        var keys = masters
            .Select(m => EncryptionSettings.PathOn(m, change.After))
            .Except(masters.Select(m => EncryptionSettings.PathOn(m, change.Before)));
        return plan.Run(
                new WriteMasterFiles(),
                new FileDelivery([.. changed.Union(keys.OfType<string>())], [.. changed.Intersect(used)], Stages: true)
            )
            .On(masters.Where(m => SettingFiles.Paths(change.After).Count > 0 || ChangedComponents.On(m, change).Count > 0));
    }

    /// <summary>A round that changes nothing else. Afterwards, a master keeps the key even if it goes back.</summary>
    public static void IntroduceKey(this PlanBuilder plan, SettingsChange change)
    {
        var decrypting = change.Before with { EncryptionKey = change.After.EncryptionKey, EncryptsSecrets = false };
        var round = new SettingsChange(change.Before, decrypting)
        {
            Rewritten = [.. change.WithoutKey.Select(m => (m.NodeName, ChangedComponents.ApiServer))],
        };
        plan.ConfigureMasters(change.WithoutKey, round, "key-");
    }
}
