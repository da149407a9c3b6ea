using System.Globalization;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The sentences about a user's own kubeadm configuration.</summary>
internal static class KubeadmMessages
{
    public static string TooLong(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"The kubeadm configuration can have at most {most} characters.");

    public const string NotYaml = "The kubeadm configuration is not valid YAML.";

    public static string NotYamlAt(long line) =>
        string.Create(CultureInfo.InvariantCulture, $"The kubeadm configuration is not valid YAML: see line {line}.");

    public static string Unreadable(string why) => $"The kubeadm configuration cannot be read: {why}";

    public static string FieldTwice(string name) => $"{InputText.Shown(name)} occurs twice in the same map.";

    public const string KeyNotText = "A map has a key that is not a text.";

    public const string AliasUsed = "It has an alias (*name). Write the value instead.";

    public static string NotMap(int number) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Document {number} of the kubeadm configuration has no fields. Start it with apiVersion and kind."
        );

    public static string KindMissing(int number) =>
        string.Create(CultureInfo.InvariantCulture, $"Document {number} of the kubeadm configuration has no kind.");

    public static string KindUnknown(string kind, IEnumerable<string> kinds) =>
        $"The kubeadm configuration cannot contain the kind {InputText.Shown(kind)}. Possible are {string.Join(", ", kinds)}.";

    public static string KindTwice(string kind) => $"The kubeadm configuration has two documents of the kind {kind}. Combine them.";

    public static string ApiUnknown(string kind, string? api, IEnumerable<string> supported) =>
        (api is null ? $"{kind} has no apiVersion." : $"{kind} cannot have the apiVersion {InputText.Shown(api)}.")
        + $" Possible are {string.Join(", ", supported)}.";

    public static string FieldUnknown(string field, string? similar) =>
        $"{InputText.Shown(field)} does not exist.{(similar is null ? "" : $" Its name is {similar}.")}";

    public static string FieldTooNew(string field, int since, KubernetesVersion version) =>
        string.Create(CultureInfo.InvariantCulture, $"{field} exists from Kubernetes 1.{since} on. This cluster gets {version}.");

    public static string FieldWrong(string field, ConfigurationFieldType type) =>
        $"{field} must be "
        + type switch
        {
            ConfigurationFieldType.Text => "a text.",
            ConfigurationFieldType.Flag => "true or false.",
            ConfigurationFieldType.Number => "a whole number.",
            ConfigurationFieldType.Fraction => "a number.",
            ConfigurationFieldType.Duration => "a duration such as 1m30s.",
            ConfigurationFieldType.Texts => "a list of texts.",
            ConfigurationFieldType.Map => "a map of texts.",
            ConfigurationFieldType.Gates => "a map with true or false for each feature gate.",
            _ => "a map of texts, or a list in which each item has a name and a value.",
        };

    public static string FieldNotMap(string field) => $"{field} must be a map.";

    public static string FieldNotList(string field) => $"{field} must be a list of maps.";

    public static string FieldRefused(string field) =>
        field switch
        {
            _ when field.EndsWith(".skipPhases", StringComparison.Ordinal) =>
                $"{field} is not possible: the panel needs all phases of kubeadm.",
            _ when field.EndsWith(".patches", StringComparison.Ordinal) =>
                $"{field} is not possible, because hosts do not have the files with patches. Use extraArgs, extraVolumes or extraEnvs.",
            _ when field.EndsWith(".external", StringComparison.Ordinal) => $"{field} is not possible: etcd runs on the cluster's masters.",
            _ => $"{field} is not possible: the panel verifies nodes with cluster DNS and kube-proxy.",
        };

    public static string AllChecksIgnored(string field) =>
        $"{field} cannot be \"all\", which kubeadm refuses here. Name each check, for example Swap.";

    public static string ArgumentInvalid(string field, string name) =>
        $"{field} has the argument \"{InputText.Shown(name)}\". Write its name without hyphens before it, for example v.";

    public static string ArgumentTwice(string field, KubernetesVersion version) =>
        $"{field} occurs twice. kubeadm {version} supports each argument once.";

    public static string ArgumentRemoved(string field, KubernetesVersion version) =>
        $"{field} no longer exists in Kubernetes {version}. The program would not start with it.";

    public static string LabelRefused(string field, string label) =>
        $"{field} has the label {InputText.Shown(label)}, with which kubelet does not start. Set it with kubectl label afterwards.";

    public static string EtcdArgumentRemoved(string field, KubernetesVersion version) =>
        $"{field} no longer exists in the etcd of Kubernetes {version}. Use its name without \"experimental\", or a feature gate.";

    public static string PluginRemoved(string field, string plugin, KubernetesVersion version) =>
        $"{field} has the plugin {plugin}, which no longer exists in Kubernetes {version}. The API server would not start with it.";

    public static string GateRemoved(string field, string gate, KubernetesVersion version) =>
        $"{field} has the feature gate {gate}, which no longer exists in Kubernetes {version}. The program would not start with it.";

    public static string DeterminedByPanel(IEnumerable<string> fields) =>
        $"The panel determines these fields of your kubeadm configuration itself, and keeps its own values: {string.Join(", ", fields)}.";
}
