using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Plans;

internal static class ChangeSettingsMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ChangeSettingsMessages));

    public static Message Title(ClusterSpec spec) => Texts.Get([spec.Name]);

    public static Message Act => Texts.Get();

    public static Message Restart(string component, IReadOnlyList<ClusterMember> nodes) =>
        Texts.Get([component, PlanMessages.Names(nodes)]);

    public static Message ApiPauses => Texts.Get();

    public static Message NameNeedsCertificates(string name) => Texts.Get([name]);

    public static Message ChangedMeanwhile => Texts.Get();

    public static Message MasterAbsent(string host) => Texts.Get([host]);

    public static Message KubeadmTooOld(string master, string version) => Texts.Get([master, version]);

    public static Message UpgradeRemains(string version) => Texts.Get([version]);

    public static Message MetricsAreOpen => Texts.Get();
}
