using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Programs;

/// <summary>What the programs of a package are asked. There are no questions for a cluster that only has the panel's settings.</summary>
internal static partial class Questions
{
    private const string ApiServer = "kube-apiserver";
    private const string KubeadmFlags = "/var/lib/kubelet/kubeadm-flags.env";
    private const int MaxFlags = 300;
    private const int MaxLength = 4096;

    private static readonly string[] OfPanel =
    [
        "cluster-signing-duration",
        "experimental-cluster-signing-duration",
        "quota-backend-bytes",
        "node-ip",
        "hostname-override",
    ];

    private static readonly (string Program, string Field)[] StaticPods =
    [
        (ApiServer, "apiServer.extraArgs"),
        ("kube-controller-manager", "controllerManager.extraArgs"),
        ("kube-scheduler", "scheduler.extraArgs"),
        ("etcd", "etcd.local.extraArgs"),
    ];

    /// <summary>For the documents that all nodes share. If they are no YAML, exceptions have several types.</summary>
    public static IReadOnlyList<Question> AboutCluster(string configuration, ClusterMember master)
    {
        var documents = ConfigurationText.Read(configuration);
        var cluster = Document(ConfigurationFields.Cluster);
        // The programs check flags and feature gates before they print their version.
        var pods = StaticPods
            .Select(p => new Question(p.Program, p.Field, Flags(cluster?.Find(p.Field))) { Ending = ["--version"] })
            .ToList();
        return WithFlags([
            .. pods,
            // The API server checks plugins later, together with etcd's address, without which it never starts.
            pods[0] with
            {
                Flags = [.. pods[0].Flags.Where(f => f.Split('=')[0] is "--enable-admission-plugins" or "--disable-admission-plugins")],
                Ending = [$"--advertise-address={master.Address}", "--cert-dir=/tmp"],
                OnlyError = PluginError(),
            },
            OfGates(Question.Kubelet, ConfigurationFields.Kubelet),
            OfGates("kube-proxy", ConfigurationFields.KubeProxy) with
            {
                Ending = ["--write-config-to=/dev/null"],
            },
        ]);

        ConfigurationNode? Document(string kind) => documents.Find(d => d.Find("kind")?.Value == kind);

        Question OfGates(string program, string kind) => AboutGatesIn(Document(kind), program, kind);
    }

    /// <summary>For the feature gates that patches give a node's kubelet.</summary>
    public static IReadOnlyList<Question> AboutPatches(ClusterSpec spec, ClusterMember node) =>
        WithFlags([
            .. KubeadmPatches
                .For(KubeadmPatches.Kubelet, spec, node)
                .Select(p => AboutGatesIn(PatchRules.Values(ConfigurationText.Read(p.Text)[0]), Question.Kubelet, "patches")),
        ]);

    /// <summary>For the flags that kubelet gets on a new node.</summary>
    public static IReadOnlyList<Question> AboutNewNode(ClusterSpec spec, ClusterMember node)
    {
        const string Field = "nodeRegistration.kubeletExtraArgs";
        var kind = node.Role == NodeRole.ControlPlane ? ConfigurationFields.Init : ConfigurationFields.Join;
        var flags = Flags(ConfigurationText.Read(JoinConfiguration.Text(spec, node))[0].Find(Field));
        return WithFlags([new(Question.Kubelet, $"{kind}.{Field}", flags)]);
    }

    /// <summary>For the flags that kubelet keeps in an upgrade, from the output of <c>kubelet-arguments.sh</c>.</summary>
    /// <remarks>The upgrade deletes flags that it knows as removed from kubeadm's file, so nothing is asked about those.</remarks>
    /// <exception cref="FormatException">There are too many, or a file's name is impossible.</exception>
    public static IReadOnlyList<Question> AboutKubeletFiles(KubernetesVersion version, string output) =>
        HostAnswer.List(
            ProgramsMessages.Flags,
            from file in HostAnswer.Lines(output)
            let source = HostAnswer.Text(ProgramsMessages.File, file.Key, MaxLength)
            from flag in file.Select(f => HostAnswer.Text(ProgramsMessages.Flags, f, MaxLength)).Except(OfPanel)
            where source != KubeadmFlags || !version.Release.HasRemovedFlag(flag)
            select flag.Contains('=', StringComparison.Ordinal)
                ? new Question(Question.Kubelet, source, [$"--{flag}"])
                : new Question(Question.Kubelet, source, [$"--{flag}="]) { OnlyError = UnknownFlag() },
            MaxFlags
        );

    private static Question AboutGatesIn(ConfigurationNode? document, string program, string source)
    {
        var set = document?.Find("featureGates")?.Fields?.Where(g => !g.Value.IsNull) ?? [];
        var gates = string.Join(',', set.Select(g => $"{g.Key}={IsOn(g.Value.Value ?? "")}"));
        return new(program, $"{source}.featureGates", gates.Length == 0 ? [] : [Flag("feature-gates", gates)]);
    }

    // Only the pod has the variables that a value names.
    private static List<string> Flags(ConfigurationNode? arguments) =>
        [
            .. (arguments?.Pairs ?? [])
                .Where(a => !OfPanel.Contains(a.Name) && !a.Value.Contains("$(", StringComparison.Ordinal))
                .Select(a => Flag(a.Name, a.Value)),
        ];

    // Hosts get one on each line.
    private static string Flag(string name, string value) => $"--{name}={value}".TrimEnd().ReplaceLineEndings(" ");

    // Kubernetes reads YAML 1.1.
    private static string IsOn(string value) => value.ToUpperInvariant() is "TRUE" or "YES" or "Y" or "ON" ? "true" : "false";

    private static List<Question> WithFlags(List<Question> questions) => questions.FindAll(q => q.Flags.Count > 0);

    [GeneratedRegex(@"(?:en|dis)able-admission-plugins [^,\]]*", RegexOptions.CultureInvariant)]
    private static partial Regex PluginError();

    [GeneratedRegex(@"unknown flag: [\w-]*", RegexOptions.CultureInvariant)]
    private static partial Regex UnknownFlag();
}
