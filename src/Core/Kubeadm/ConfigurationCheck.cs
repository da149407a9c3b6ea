using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>
/// Checks a document of a user's own kubeadm configuration, and copies what the user can determine. Arguments become lists of names and
/// values, as in v1beta4.
/// </summary>
/// <param name="kind">Kind of the document.</param>
/// <param name="version">The version of Kubernetes that reads it.</param>
internal sealed partial class ConfigurationCheck(string kind, KubernetesVersion version)
{
    private readonly ConfigurationFields _fields = ConfigurationFields.Of(kind)!;

    /// <summary>What is wrong.</summary>
    public List<Message> Errors { get; } = [];

    /// <summary>The fields that the panel determines, with the user's value if it is a single one.</summary>
    public List<(string Path, string? Value)> Determined { get; } = [];

    /// <summary>The add-ons of kubeadm that the document switches off.</summary>
    public List<KubeadmAddOn> Disabled { get; } = [];

    /// <summary>Copies a map without the fields that the panel determines.</summary>
    /// <param name="path">Its path, which ends with a dot, or nothing for the document itself.</param>
    public ConfigurationNode Copy(ConfigurationNode map, string path = "")
    {
        var copy = ConfigurationNode.Map();
        foreach (var (key, node) in map.Fields!.Where(f => !f.Value.IsNull))
        {
            // A key with a dot or a bracket would be read as the path of another map's field.
            var field = key.AsSpan().ContainsAny('.', '[')
                ? Wrong(KubeadmMessages.FieldUnknown($"{Name(path)}\"{key}\"", null))
                : CopyField(node, path + key);
            if (field is not null)
            {
                copy.Fields![key] = field;
            }
        }

        return copy;
    }

    private ConfigurationNode? CopyField(ConfigurationNode node, string path)
    {
        if (_fields.Find(path) is { } field)
        {
            return CopyValue(node, path, field);
        }

        if (_fields.IsMap(path))
        {
            return node.Fields is null ? Wrong(KubeadmMessages.FieldNotMap(Name(path)))
                : Copy(node, path + ".") is { Fields.Count: > 0 } map ? map
                : null;
        }

        if (_fields.IsList(path))
        {
            // The ConfigMap of a running cluster also has the volumes and flags for the panel's own files.
            if (node.Items?.RemoveAll(i => i.Find("name")?.Value?.StartsWith("clusterpanel-", StringComparison.Ordinal) == true) > 0)
            {
                Determined.Add((path + "[clusterpanel-*]", null));
            }

            return node.Items is { } items && items.All(i => i.Fields is not null)
                ? ConfigurationNode.List(items.Select(i => Copy(i, path + "[].")))
                : Wrong(KubeadmMessages.FieldNotList(Name(path)));
        }

        return Wrong(KubeadmMessages.FieldUnknown(Name(path), _fields.Similar(path)));
    }

    private ConfigurationNode? CopyValue(ConfigurationNode node, string path, ConfigurationField field)
    {
        if (field.Type == ConfigurationFieldType.Panel)
        {
            Determine(path, node.Value, field);
            return null;
        }

        if (field.Type == ConfigurationFieldType.Refused)
        {
            return node.Value == "false" || node.Items?.Count == 0 || node.Fields?.Values.All(v => v.Written == "") == true
                ? null
                : Wrong(KubeadmMessages.FieldRefused(Name(path)));
        }

        if (field.Type == ConfigurationFieldType.AddOns)
        {
            Errors.AddRange(path == "skipPhases" ? Skip(node, path) : Disable(node, path));
            return null;
        }

        if (!version.IsAtLeast(1, field.Since))
        {
            return Wrong(KubeadmMessages.FieldTooNew(Name(path), field.Since, version));
        }

        var copy = field.Type switch
        {
            ConfigurationFieldType.Text => node.Written is { } text ? ConfigurationNode.Text(text) : null,
            ConfigurationFieldType.Flag => Literal(node, FlagPattern()),
            ConfigurationFieldType.Number => Literal(node, NumberPattern()),
            ConfigurationFieldType.Fraction => Literal(node, FractionPattern()),
            ConfigurationFieldType.Duration => node.Value is { } time && DurationPattern().IsMatch(time)
                ? ConfigurationNode.Text(time)
                : null,
            ConfigurationFieldType.Texts => node.Items is { } items && items.All(i => i.Value is not null)
                ? ConfigurationNode.List(items.Select(i => ConfigurationNode.Text(i.Written!)))
                : null,
            ConfigurationFieldType.Map => node.Fields is { } map && map.All(f => f.Value.Value is not null)
                ? ConfigurationNode.Map(map.Select(f => (f.Key, ConfigurationNode.Text(f.Value.Written!))))
                : null,
            ConfigurationFieldType.Gates => node.Fields is { } gates
            && gates.All(g => g.Value.IsNull || Literal(g.Value, FlagPattern()) is not null)
                ? ConfigurationNode.Map(gates.Select(g => (g.Key, ConfigurationNode.Literal(g.Value.IsNull ? "false" : g.Value.Value!))))
                : null,
            ConfigurationFieldType.Arguments => Arguments(node) is { } arguments ? CopyArguments(arguments, path) : null,
            _ => ConfigurationText.Quoted(WithoutNulls(node)),
        };
        if (field.Type == ConfigurationFieldType.Gates && copy is not null)
        {
            CheckGates(copy.Fields!.Keys, path);
        }

        if (
            path == "nodeRegistration.ignorePreflightErrors"
            && copy?.Items!.Any(i => i.Value!.Equals("all", StringComparison.OrdinalIgnoreCase)) == true
        )
        {
            return Wrong(KubeadmMessages.AllChecksIgnored(Name(path)));
        }

        // All arguments can be the panel's.
        return copy is null ? Wrong(KubeadmMessages.FieldWrong(Name(path), field.Type))
            : field.Type == ConfigurationFieldType.Arguments && copy.Items!.Count == 0 ? null
            : copy;
    }

    private List<Message> Disable(ConfigurationNode flag, string path)
    {
        Disabled.AddRange(KubeadmAddOn.All.Where(a => flag.Value == "true" && path == a.Field + ".disabled"));
        return flag.Value is "true" or "false" ? [] : [KubeadmMessages.FieldWrong(Name(path), ConfigurationFieldType.Flag)];
    }

    private List<Message> Skip(ConfigurationNode list, string path)
    {
        if (list.Items?.ConvertAll(i => i.Value) is not { } phases)
        {
            return [KubeadmMessages.FieldWrong(Name(path), ConfigurationFieldType.Texts)];
        }

        Disabled.AddRange(KubeadmAddOn.All.Where(a => phases.Contains("addon") || phases.Contains("addon/" + a.Name)));
        // The panel needs the results of neither upload-certs nor show-join-command.
        return phases.Except(["addon", "upload-certs", "show-join-command", .. KubeadmAddOn.All.Select(a => "addon/" + a.Name)]).Any()
            ? [KubeadmMessages.FieldRefused(Name(path))]
            : [];
    }

    private static ConfigurationNode WithoutNulls(ConfigurationNode node) =>
        node.Fields is { } fields
            ? ConfigurationNode.Map(fields.Where(f => !f.Value.IsNull).Select(f => (f.Key, WithoutNulls(f.Value))))
            : node;

    // Lists exist since v1beta4, and earlier versions have maps. Both are understood everywhere.
    private static List<(string Name, string Value)>? Arguments(ConfigurationNode node) =>
        node.Fields is { } map && map.All(f => f.Value.Value is not null) ? [.. map.Select(f => (f.Key, f.Value.Written!))]
        : node.Items is { } items
        && items.All(i => i.Find("name") is not null && i.Fields!.All(f => f.Key is "name" or "value" && f.Value.Value is not null))
            ? [.. items.Select(i => (i.Find("name")!.Written!, i.Find("value")?.Written ?? ""))]
        : null;

    private ConfigurationNode CopyArguments(List<(string Name, string Value)> arguments, string path)
    {
        // Kubernetes' programs take both spellings.
        arguments = arguments.ConvertAll(a => (a.Name.Replace('_', '-'), a.Value));
        var copy = ConfigurationNode.List();
        foreach (var (name, value) in arguments)
        {
            var field = $"{path}.{name}";
            if (!ArgumentPattern().IsMatch(name))
            {
                Errors.Add(KubeadmMessages.ArgumentInvalid(Name(path), name));
            }
            else if (_fields.Find(field) is { } known)
            {
                Determine(field, value, known);
            }
            else if (value.StartsWith(SettingFiles.Folder + "/", StringComparison.Ordinal))
            {
                Determined.Add((field, value));
            }
            else
            {
                CheckArgument(name, value, path);
                copy.Items!.Add(ConfigurationNode.Map(("name", ConfigurationNode.Text(name)), ("value", ConfigurationNode.Text(value))));
            }
        }

        if (!KubeadmApi.IsV1Beta4(version))
        {
            Errors.AddRange(
                arguments
                    .GroupBy(a => a.Name)
                    .Where(g => g.Count() > 1)
                    .Select(g => KubeadmMessages.ArgumentTwice(Name($"{path}.{g.Key}"), version))
            );
        }

        return copy;
    }

    private void CheckArgument(string name, string value, string path)
    {
        var field = Name($"{path}.{name}");
        if (path.StartsWith("etcd.", StringComparison.Ordinal))
        {
            if (version.Release.HasRemovedEtcdFlag(name))
            {
                Errors.Add(KubeadmMessages.EtcdArgumentRemoved(field, version));
            }

            return;
        }

        var isOfKubelet = path.EndsWith("kubeletExtraArgs", StringComparison.Ordinal);
        if (isOfKubelet ? version.Release.HasRemovedFlag(name) : version.Release.HasRemovedControlPlaneFlag(path.Split('.')[0], name))
        {
            Errors.Add(KubeadmMessages.ArgumentRemoved(field, version));
        }

        if (name == "feature-gates")
        {
            CheckGates(value.Split(',').Select(g => g.Split('=')[0].Trim()), $"{path}.{name}");
        }

        if (name is "enable-admission-plugins" or "disable-admission-plugins")
        {
            Errors.AddRange(
                value.Split(',').Where(version.Release.HasRemovedPlugin).Select(p => KubeadmMessages.PluginRemoved(field, p, version))
            );
        }

        if (name == "node-labels")
        {
            var labels = value.Split(',').Select(l => l.Split('=')[0].Trim());
            Errors.AddRange(labels.Where(IsRefusedLabel).Select(l => KubeadmMessages.LabelRefused(field, l)));
        }
    }

    // kubeadm's own feature gates are in the same table.
    private void CheckGates(IEnumerable<string> gates, string path) =>
        Errors.AddRange(gates.Where(version.Release.HasRemovedGate).Select(g => KubeadmMessages.GateRemoved(Name(path), g, version)));

    // A kubelet can give its own Node only some of Kubernetes' labels.
    private static bool IsRefusedLabel(string label) => KubernetesLabelPattern().IsMatch(label) && !KubeletLabelPattern().IsMatch(label);

    private void Determine(string path, string? value, ConfigurationField field)
    {
        if (value is null || value != field.Default)
        {
            Determined.Add((path, value));
        }
    }

    private ConfigurationNode? Wrong(Message message)
    {
        Errors.Add(message);
        return null;
    }

    private string Name(string path) => $"{kind}.{path}";

    private static ConfigurationNode? Literal(ConfigurationNode node, Regex pattern) =>
        node.Value is { } value && pattern.Match(value) is { Success: true } match ? ConfigurationNode.Literal(match.Value) : null;

    [GeneratedRegex(@"^(?:true|false)\z", RegexOptions.CultureInvariant)]
    private static partial Regex FlagPattern();

    [GeneratedRegex(@"^(?:0|-?[1-9][0-9]{0,18})(?=(?:\.0+)?\z)", RegexOptions.CultureInvariant)]
    private static partial Regex NumberPattern();

    [GeneratedRegex(@"^-?(?:0|[1-9][0-9]{0,17})(?:\.[0-9]{1,28})?\z", RegexOptions.CultureInvariant)]
    private static partial Regex FractionPattern();

    // Go's time.ParseDuration.
    [GeneratedRegex(@"^[-+]?(?:0|(?:(?:[0-9]{1,18}(?:\.[0-9]*)?|\.[0-9]+)(?:ns|[uµμ]s|ms|s|m|h))+)\z", RegexOptions.CultureInvariant)]
    private static partial Regex DurationPattern();

    [GeneratedRegex(@"^[a-z0-9][a-z0-9-]{0,99}\z", RegexOptions.CultureInvariant)]
    private static partial Regex ArgumentPattern();

    // isKubernetesLabel in kubelet's options.
    [GeneratedRegex(@"^(?:[^/]*\.)?(?:kubernetes|k8s)\.io/", RegexOptions.CultureInvariant)]
    private static partial Regex KubernetesLabelPattern();

    // IsKubeletLabel in k8s.io/kubelet/pkg/apis.
    [GeneratedRegex(
        @"^(?:(?:[^/]*\.)?(?:kubelet|node)\.kubernetes\.io/.*|kubernetes\.io/(?:hostname|os|arch)"
            + @"|beta\.kubernetes\.io/(?:os|arch|instance-type)|(?:topology|failure-domain\.beta)\.kubernetes\.io/(?:zone|region))\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex KubeletLabelPattern();
}
