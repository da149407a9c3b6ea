using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The sentences about a user's own kubeadm configuration.</summary>
internal static class KubeadmMessages
{
    private static readonly MessageCatalog Texts = new(nameof(KubeadmMessages));

    public static Message TooLong(int max) => Texts.Get([max]);

    public static Message NotYaml => Texts.Get();

    public static Message NotYamlAt(long line) => Texts.Get([line]);

    public static Message Unreadable(Message why) => Texts.Get([why]);

    public static Message FieldTwice(string name) => Texts.Get([InputText.Shown(name)]);

    public static Message KeyNotText => Texts.Get();
    public static Message AliasesTooLarge => Texts.Get();

    public static Message AnchorMissing(long line) => Texts.Get([line]);

    public static Message NotMap(int number) => Texts.Get([number]);

    public static Message KindMissing(int number) => Texts.Get([number]);

    public static Message KindUnknown(string kind, IEnumerable<string> kinds) => Texts.Get([InputText.Shown(kind), kinds]);

    public static Message KindTwice(string kind) => Texts.Get([kind]);

    public static Message ApiUnknown(string kind, string? api, IEnumerable<string> supported) =>
        Texts.Get([api is null ? Texts.Variant("Missing", [kind]) : Texts.Variant("Other", [kind, InputText.Shown(api)]), supported]);

    public static Message FieldUnknown(string field, string? similar) =>
        Texts.Get([
            InputText.Shown(field),
            similar is null ? ""
            : field.EndsWith($".{similar}", StringComparison.OrdinalIgnoreCase) ? Texts.Variant("Similar", [similar])
            : Texts.Variant("Guess", [similar]),
        ]);

    public static Message FieldTooNew(string field, int since, KubernetesVersion version) => Texts.Get([field, since, version]);

    public static Message FieldWrong(string field, ConfigurationFieldType type) =>
        Texts.Get([
            field,
            type switch
            {
                ConfigurationFieldType.Text => Texts.Variant("Text"),
                ConfigurationFieldType.Flag => Texts.Variant("Boolean"),
                ConfigurationFieldType.Number => Texts.Variant("Integer"),
                ConfigurationFieldType.Fraction => Texts.Variant("Number"),
                ConfigurationFieldType.Duration => Texts.Variant("Duration"),
                ConfigurationFieldType.Texts => Texts.Variant("List"),
                ConfigurationFieldType.Map => Texts.Variant("Map"),
                ConfigurationFieldType.Gates => Texts.Variant("FeatureGates"),
                _ => Texts.Variant("Arguments"),
            },
        ]);

    public static Message FieldNotMap(string field) => Texts.Get([field]);

    public static Message FieldNotList(string field) => Texts.Get([field]);

    public static Message FieldRefused(string field) =>
        field switch
        {
            _ when field.EndsWith(".skipPhases", StringComparison.Ordinal) => Texts.Variant("Phases", [field]),
            _ when field.EndsWith(".patches", StringComparison.Ordinal) => Texts.Variant("Patches", [field]),
            _ => Texts.Variant("Etcd", [field]),
        };

    public static Message AllChecksIgnored(string field) => Texts.Get([field]);

    public static Message ArgumentInvalid(string field, string name) => Texts.Get([field, InputText.Shown(name)]);

    public static Message ArgumentTwice(string field, KubernetesVersion version) => Texts.Get([field, version]);

    public static Message ArgumentRemoved(string field, KubernetesVersion version) => Texts.Get([field, version]);

    public static Message LabelRefused(string field, string label) => Texts.Get([field, InputText.Shown(label)]);

    public static Message EtcdArgumentRemoved(string field, KubernetesVersion version) => Texts.Get([field, version]);

    public static Message PluginRemoved(string field, string plugin, KubernetesVersion version) => Texts.Get([field, plugin, version]);

    public static Message GateRemoved(string field, string gate, KubernetesVersion version) => Texts.Get([field, gate, version]);

    public static Message DeterminedByPanel(IEnumerable<string> fields) => Texts.Get([fields]);
}
