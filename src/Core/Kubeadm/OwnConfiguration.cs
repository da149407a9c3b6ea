using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using YamlDotNet.Core;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>
/// A user's own kubeadm configuration, whose settings are added to the generated ones. All masters are equal, so an
/// <c>InitConfiguration</c> applies to each of them, and a <c>JoinConfiguration</c> to each worker. kubeadm stores the other documents in
/// the cluster, where later joins and upgrades read them.
/// </summary>
internal sealed class OwnConfiguration
{
    /// <summary>Name of the field in requests.</summary>
    public const string Field = "kubeadmConfiguration";

    /// <summary>The maximum length of its text.</summary>
    public const int MaxLength = 32 * 1024;

    // The stored form has quotation marks, and lists for maps. It must be readable again.
    private const int LongestStored = 8 * MaxLength;
    private const int MaxErrors = 20;
    private const string Timeout = "controlPlaneComponentHealthCheck",
        EarlierTimeout = "timeoutForControlPlane";

    // The last one is that of the stored text.
    private static readonly string[] KubeadmApis = [.. Enumerable.Range(1, 4).Select(i => $"kubeadm.k8s.io/v1beta{i}")];
    private static readonly string[] KubeletApis = ["kubelet.config.k8s.io/v1beta1"];
    private static readonly string[] KubeProxyApis = ["kubeproxy.config.k8s.io/v1alpha1"];
    private static readonly string[] Components = ["apiServer", "controllerManager", "scheduler"];

    // Without apiVersion and kind, and in the form of v1beta4.
    private readonly OrderedDictionary<string, ConfigurationNode> _documents = new(StringComparer.Ordinal);
    private readonly List<(string Kind, string Path, string? Value)> _determined = [];
    private readonly List<KubeadmAddOn> _disabled = [];

    private OwnConfiguration() { }

    /// <summary>Additional API server names. They are part of the cluster's own, and no longer in <see cref="Text"/>.</summary>
    public IReadOnlyList<string> ServerNames { get; private set; } = [];

    /// <summary>The settings that the panel adds to its own, without secrets. Null if there are none.</summary>
    public string? Text =>
        _documents.Count == 0
            ? null
            : ConfigurationText.Write(
                _documents.Select(d =>
                {
                    var document = ConfigurationNode.Map(
                        ("apiVersion", ConfigurationNode.Literal(ApisOf(d.Key)[^1])),
                        ("kind", ConfigurationNode.Literal(d.Key))
                    );
                    document.Add(d.Value);
                    return document;
                })
            );

    /// <summary>
    /// The paths that the control plane mounts from masters and that must exist there. Without a type, only a name with an extension is
    /// taken for a file, because the runtime creates a missing directory.
    /// </summary>
    public IReadOnlyList<string> NeededPaths =>
        [
            .. Components
                .SelectMany(c => Find(ConfigurationFields.Cluster, c + ".extraVolumes")?.Items ?? [])
                .Select(v => (Path: v.Find("hostPath")?.Value ?? "", Type: v.Find("pathType")?.Value ?? ""))
                .Where(v => v.Type.Length == 0 ? Path.HasExtension(v.Path) : !v.Type.EndsWith("OrCreate", StringComparison.Ordinal))
                .Select(v => v.Path)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>True if nodes also download images that they already have.</summary>
    public bool AlwaysPullsImages =>
        Find(ConfigurationFields.Cluster, "apiServer.extraArgs")
            ?.Items!.Any(a =>
                a.Find("name")!.Value == "enable-admission-plugins" && a.Find("value")!.Value!.Split(',').Contains("AlwaysPullImages")
            ) == true;

    /// <summary>Like <see cref="Notice"/>, without comparing the values with those of a cluster.</summary>
    public Message? Ignored =>
        _determined.Count == 0 ? null : KubeadmMessages.DeterminedByPanel(_determined.Select(d => $"{d.Kind}.{d.Path}"));

    /// <summary>The spec with the stored form of a configuration, or with none. It loses the add-ons that this disables.</summary>
    public static ClusterSpec Store(OwnConfiguration? own, ClusterSpec spec) =>
        spec with
        {
            KubeadmConfiguration = own?.Text,
            WithoutKubeProxy = spec.WithoutKubeProxy || own?._disabled.Contains(KubeadmAddOn.KubeProxy) == true,
            WithoutCoreDns = spec.WithoutCoreDns || own?._disabled.Contains(KubeadmAddOn.CoreDns) == true,
        };

    /// <summary>Reads and checks a configuration.</summary>
    /// <param name="text">One or several YAML documents.</param>
    /// <param name="version">The version of Kubernetes that gets it.</param>
    /// <param name="errors">Gets an error for each mistake.</param>
    /// <returns>The configuration. Null if there is none, or if it has a mistake.</returns>
    public static OwnConfiguration? Read(string? text, KubernetesVersion version, List<FieldError> errors)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        var own = new OwnConfiguration();
        var found = new List<Message>();
        if (text.Length <= LongestStored && Documents(text, found) is { } documents)
        {
            foreach (var (index, document) in documents.Index())
            {
                own.Take(document, index + 1, version, found);
            }

            own.Combine();
        }

        if (own.Text?.Length > LongestStored || (text.Length > MaxLength && own.Text?.TrimEnd() != text.TrimEnd()))
        {
            found = [KubeadmMessages.TooLong(MaxLength)];
        }

        errors.AddRange(found.Take(MaxErrors).Select(e => new FieldError(Field, e)));
        return found.Count == 0 ? own : null;
    }

    /// <summary>
    /// True if the kubelet of a node does not start until the kernel has the settings that it would otherwise change itself.
    /// </summary>
    public static bool ProtectsKernelDefaults(ClusterSpec spec, NodeRole role) =>
        Stored(spec, ConfigurationFields.Kubelet)?.Find("protectKernelDefaults")?.Value == "true"
        || Stored(spec, role == NodeRole.ControlPlane ? ConfigurationFields.Init : ConfigurationFields.Join)
            ?.Find("nodeRegistration.kubeletExtraArgs")
            ?.Items!.Any(a => a.Find("name")!.Value == "protect-kernel-defaults" && a.Find("value")!.Value == "true") == true;

    /// <summary>The taints of masters in the form of kubectl. Null if they are kubeadm's own.</summary>
    public static IReadOnlyList<string>? MasterTaints(ClusterSpec spec) =>
        Stored(spec, ConfigurationFields.Init)?.Find("nodeRegistration.taints")?.Items is { } taints
            ? [.. taints.Select(t => $"{t.Find("key")?.Value}={t.Find("value")?.Value}:{t.Find("effect")?.Value}")]
            : null;

    /// <summary>The settings of one kind in a stored text, in the form that a version's kubeadm reads. Empty if there are none.</summary>
    public static ConfigurationNode Document(string? text, string kind, KubernetesVersion version) =>
        For(text ?? "", version).GetValueOrDefault(kind) ?? ConfigurationNode.Map();

    /// <summary>Adds the cluster's own settings to a configuration that the panel has generated.</summary>
    /// <param name="generated">The text for kubeadm.</param>
    /// <param name="role">The role of the node that gets it.</param>
    public static string AddTo(string generated, ClusterSpec spec, NodeRole role)
    {
        if (EffectiveConfiguration.Of(spec) is not { } text)
        {
            return generated;
        }

        var own = For(text, spec.Version);
        var documents = ConfigurationText.Read(generated);
        foreach (var document in documents)
        {
            var kind = document.Find("kind")!.Value!;
            if (
                own.TryGetValue(
                    role == NodeRole.ControlPlane && kind == ConfigurationFields.Join ? ConfigurationFields.Init : kind,
                    out var settings
                )
            )
            {
                document.Add(settings);
            }
        }

        return ConfigurationText.Write(documents);
    }

    /// <summary>
    /// What the cluster's own settings change in the configurations of its first master and its first worker. Empty if there are none.
    /// </summary>
    public static string Diff(ClusterSpec spec, PackageManifest package)
    {
        if (spec.KubeadmConfiguration is null)
        {
            return "";
        }

        var generated = spec with { KubeadmConfiguration = null };
        var master = spec.ControlPlane.First();
        var diff = Diff(InitConfiguration.Text(generated, master, package), InitConfiguration.Text(spec, master, package));
        return
            spec.Workers.FirstOrDefault() is { } worker
            && Diff(JoinConfiguration.Text(generated, worker), JoinConfiguration.Text(spec, worker)) is var joining
            && joining.Split('\n').Any(l => l.StartsWith('+'))
            ? $"{diff} ---\n{joining}"
            : diff;
    }

    /// <summary>A sentence about fields that the panel determines, if the user's values differ from it. Null if there are none.</summary>
    public Message? Notice(ClusterSpec spec, PackageManifest package)
    {
        var generated = ConfigurationText
            .Read(InitConfiguration.Text(spec with { KubeadmConfiguration = null }, spec.ControlPlane.First(), package))
            .ToDictionary(d => d.Find("kind")!.Value!);
        var different = _determined
            .Where(d => d.Value is null || generated.GetValueOrDefault(d.Kind)?.Find(d.Path)?.Value != d.Value)
            .Select(d => $"{d.Kind}.{d.Path}")
            .ToList();
        return different.Count == 0 ? null : KubeadmMessages.DeterminedByPanel(different);
    }

    private static string Diff(string before, string after) => LineDiff.Of(ConfigurationText.Write(ConfigurationText.Read(before)), after);

    private static List<ConfigurationNode>? Documents(string text, List<Message> errors)
    {
        try
        {
            return [.. ConfigurationText.Read(PastedYaml.Clean(text)).SelectMany(Unwrap)];
        }
        catch (FormatException e)
        {
            errors.Add(KubeadmMessages.Unreadable(e.Reason));
        }
        catch (YamlException e)
        {
            errors.Add(KubeadmMessages.NotYamlAt(e.Start.Line));
        }
        catch (Exception)
        {
            // For some invalid texts, the library throws other exceptions.
            errors.Add(KubeadmMessages.NotYaml);
        }

        return null;
    }

    // What kubectl prints of a running cluster. ClusterStatus only lists its masters.
    private static List<ConfigurationNode> Unwrap(ConfigurationNode document) =>
        document.Find("kind")?.Value switch
        {
            "ClusterStatus" => [],
            "ConfigMap"
                when document
                    .Find("data")
                    ?.Fields?.FirstOrDefault(f => f.Key is ConfigurationFields.Cluster or "kubelet" or "config.conf")
                    .Value?.Value
                    is { } text => ConfigurationText.Read(text),
            _ => [document],
        };

    private void Take(ConfigurationNode document, int number, KubernetesVersion version, List<Message> errors)
    {
        var kind = document.Find("kind")?.Value;
        if (document.Fields is null || kind is null)
        {
            errors.Add(document.Fields is null ? KubeadmMessages.NotMap(number) : KubeadmMessages.KindMissing(number));
            return;
        }

        if (ConfigurationFields.Of(kind) is null)
        {
            errors.Add(KubeadmMessages.KindUnknown(kind, ConfigurationFields.Names));
            return;
        }

        var api = document.Find("apiVersion")?.Value;
        if (api is null || !ApisOf(kind).Contains(api))
        {
            errors.Add(KubeadmMessages.ApiUnknown(kind, api, ApisOf(kind)));
            return;
        }

        var check = new ConfigurationCheck(kind, version);
        document.Fields.Remove("apiVersion");
        document.Fields.Remove("kind");
        if (!_documents.TryAdd(kind, check.Copy(document)))
        {
            errors.Add(KubeadmMessages.KindTwice(kind));
        }

        errors.AddRange(check.Errors);
        _disabled.AddRange(check.Disabled);
        _determined.AddRange(check.Determined.Select(d => (kind, d.Path, d.Value)));
    }

    // Brings the documents into the form of v1beta4, and removes empty ones.
    private void Combine()
    {
        if (Find(ConfigurationFields.Cluster, "apiServer") is { } server)
        {
            ServerNames = [.. server.Find("certSANs")?.Items?.Select(i => i.Value!).Distinct(StringComparer.Ordinal) ?? []];
            server.Fields!.Remove("certSANs");
            if (server.Find(EarlierTimeout) is { } timeout)
            {
                server.Fields.Remove(EarlierTimeout);
                _documents.TryAdd(ConfigurationFields.Init, ConfigurationNode.Map());
                _documents[ConfigurationFields.Init].Add(ConfigurationNode.Map(("timeouts", ConfigurationNode.Map((Timeout, timeout)))));
            }

            if (server.Fields.Count == 0)
            {
                _documents[ConfigurationFields.Cluster].Fields!.Remove("apiServer");
            }
        }

        foreach (var empty in _documents.Where(d => d.Value.Fields!.Count == 0).Select(d => d.Key).ToList())
        {
            _documents.Remove(empty);
        }
    }

    private ConfigurationNode? Find(string kind, string path) => _documents.GetValueOrDefault(kind)?.Find(path);

    // A document of the stored text, in the form of v1beta4.
    private static ConfigurationNode? Stored(ClusterSpec spec, string kind) =>
        spec.KubeadmConfiguration is { } text ? ConfigurationText.Read(text).Find(d => d.Find("kind")!.Value == kind) : null;

    // The settings of a stored text by their kind, in the form of the API that this version's kubeadm reads.
    private static Dictionary<string, ConfigurationNode> For(string text, KubernetesVersion version)
    {
        var documents = ConfigurationText.Read(text).Select(ConfigurationText.Quoted).ToDictionary(d => d.Find("kind")!.Value!);
        foreach (var document in documents.Values)
        {
            document.Fields!.Remove("apiVersion");
            document.Fields.Remove("kind");

            DropRemoved(document.Find("nodeRegistration.kubeletExtraArgs")?.Items ?? [], version.Release);
            if (!KubeadmApi.IsV1Beta4(version))
            {
                WriteArgumentsAsMaps(document);
            }
        }

        if (!KubeadmApi.IsV1Beta4(version))
        {
            MoveTimeout(documents);
        }

        return documents;
    }

    // After an upgrade, a kubelet can have fewer flags and feature gates.
    private static void DropRemoved(List<ConfigurationNode> arguments, KubernetesRelease release)
    {
        arguments.RemoveAll(a => release.HasRemovedFlag(a.Find("name")!.Value!));
        foreach (var argument in arguments.Where(a => a.Find("name")!.Value == "feature-gates"))
        {
            var gates = argument.Find("value")!.Value!.Split(',').Where(g => !release.HasRemovedGate(g.Split('=')[0].Trim()));
            argument.Fields!["value"] = ConfigurationNode.Text(string.Join(',', gates));
        }
    }

    private static void WriteArgumentsAsMaps(ConfigurationNode map)
    {
        foreach (var (key, node) in map.Fields!.ToList())
        {
            if (key is "extraArgs" or "kubeletExtraArgs")
            {
                map.Fields![key] = ConfigurationNode.Map(node.Items!.Select(a => (a.Find("name")!.Value!, a.Find("value")!)));
            }
            else if (node.Fields is not null)
            {
                WriteArgumentsAsMaps(node);
            }
        }
    }

    // Before v1beta4, there was only one time limit, and it was a setting of the API server.
    private static void MoveTimeout(Dictionary<string, ConfigurationNode> documents)
    {
        var timeout = documents.GetValueOrDefault(ConfigurationFields.Init)?.Find($"timeouts.{Timeout}");
        documents.GetValueOrDefault(ConfigurationFields.Init)?.Fields!.Remove("timeouts");
        documents.GetValueOrDefault(ConfigurationFields.Join)?.Fields!.Remove("timeouts");
        if (timeout is not null)
        {
            documents.TryAdd(ConfigurationFields.Cluster, ConfigurationNode.Map());
            documents[ConfigurationFields.Cluster]
                .Add(ConfigurationNode.Map(("apiServer", ConfigurationNode.Map((EarlierTimeout, timeout)))));
        }
    }

    public static string[] ApisOf(string kind) =>
        kind switch
        {
            ConfigurationFields.Kubelet => KubeletApis,
            ConfigurationFields.KubeProxy => KubeProxyApis,
            _ => KubeadmApis,
        };
}
