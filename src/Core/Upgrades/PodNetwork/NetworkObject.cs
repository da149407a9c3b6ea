using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubeadm;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Upgrades;

/// <summary>An object of a pod network, from its manifest or from the cluster, without what the API server adds for itself.</summary>
internal sealed partial record NetworkObject(string ApiVersion, string Kind, string? Namespace, string Name, ConfigurationNode Content)
{
    private static readonly string[] OfServer =
    [
        "kubectl.kubernetes.io/last-applied-configuration",
        "deprecated.daemonset.template.generation",
        "deployment.kubernetes.io/revision",
    ];

    /// <summary>What tells it from the others, for users.</summary>
    public string Title => Namespace is null ? $"{Kind} {Name}" : $"{Kind} {Namespace}/{Name}";

    /// <summary>The arguments that name the object for kubectl.</summary>
    public string Arguments =>
        (Namespace is null ? "" : $"-n {Namespace} ")
        + $"{Kind.ToLowerInvariant()}{(ApiVersion.Split('/') is [var group, _] ? $".{group}" : "")}/{Name}";

    /// <summary>True for the DaemonSet that writes the network's configuration to the hosts.</summary>
    public bool IsOnNodes =>
        Kind == "DaemonSet"
        && PodItems("volumes").Any(v => v.Find("hostPath.path")?.Value?.Contains("cni/net.d", StringComparison.Ordinal) == true);

    public IEnumerable<string> Images => PodItems("containers").Select(c => c.Find("image")?.Value).OfType<string>();

    /// <summary>The documents of a manifest. CRDs are too large to compare, and Secrets must not reach a plan, so both stay text.</summary>
    /// <exception cref="FormatException">A document is no object.</exception>
    public static (List<NetworkObject> Objects, List<string> Crds) ReadManifest(string text)
    {
        var documents = Separator().Split(text).ToLookup(d => KindLine().Match(d).Groups[1].Value);
        var others = documents.Where(kind => kind.Key is not ("CustomResourceDefinition" or "Secret")).SelectMany(kind => kind);
        return ([.. others.SelectMany(Read)], [.. documents["CustomResourceDefinition"]]);
    }

    /// <summary>The objects that <c>kubectl get -o yaml</c> prints: none, one, or a list.</summary>
    /// <exception cref="FormatException">A document is no object.</exception>
    public static List<NetworkObject> Read(string text) =>
        [.. ConfigurationText.Read(text).SelectMany(d => d.Find("items")?.Items ?? [d]).Select(d => Of(ConfigurationText.Quoted(d)))];

    public List<ConfigurationNode> PodItems(string list) => Content.Find($"spec.template.spec.{list}")?.Items ?? [];

    /// <summary>The document with which kubectl finds or creates it.</summary>
    public ConfigurationNode Document(bool withContent)
    {
        var metadata = Map([("name", Text(Name)), .. Namespace is null ? [] : new[] { ("namespace", Text(Namespace)) }]);
        var document = Map(("apiVersion", Text(ApiVersion)), ("kind", Text(Kind)), ("metadata", metadata));
        document.Add(withContent ? Content : Map());
        return document;
    }

    private static NetworkObject Of(ConfigurationNode document)
    {
        var annotations = document.Find("metadata.annotations")?.Fields?.ExceptBy(OfServer, a => a.Key) ?? [];
        var metadata = Map(
            ("labels", document.Find("metadata.labels") ?? Map()),
            ("annotations", Map(annotations.Select(a => (a.Key, a.Value))))
        );
        var kind = Word("kind");
        var fields = document.Fields!.Where(f => f.Key is not ("apiVersion" or "kind" or "metadata" or "status" or "secrets"));
        // Manifests sometimes give these a namespace, which the API server ignores.
        var space =
            kind.StartsWith("Cluster", StringComparison.Ordinal) || document.Find("metadata.namespace") is null
                ? null
                : Word("metadata.namespace");
        return new(
            Word("apiVersion"),
            kind,
            space,
            Word("metadata.name"),
            Map([("metadata", metadata), .. fields.Select(f => (f.Key, f.Value))])
        );

        // Scripts contain these.
        string Word(string path) =>
            document.Find(path)?.Value is { } value && WordPattern().IsMatch(value)
                ? value
                : throw new MalformedException(NetworkUpdateMessages.FieldInvalid(path));
    }

    [GeneratedRegex(@"^---[ \t]*\r?$", RegexOptions.Multiline | RegexOptions.CultureInvariant)]
    private static partial Regex Separator();

    [GeneratedRegex(@"^kind: *[""']?(\w+)", RegexOptions.Multiline | RegexOptions.CultureInvariant)]
    private static partial Regex KindLine();

    [GeneratedRegex(@"^[A-Za-z0-9][-A-Za-z0-9.:/]{0,252}\z", RegexOptions.CultureInvariant)]
    private static partial Regex WordPattern();
}
