using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The files that the flags of the control plane name, and whether their components see them.</summary>
/// <remarks>The settings' kubeadm configuration must have the form of <see cref="OwnConfiguration.Text"/>.</remarks>
internal static partial class ComponentPaths
{
    private const int MaxFollowed = 200;

    private static readonly string[] Certificates =
    [
        "/etc/kubernetes/pki",
        "/etc/ssl/certs",
        "/etc/ca-certificates",
        "/etc/pki/ca-trust",
        "/etc/pki/tls/certs",
        "/usr/share/ca-certificates",
        "/usr/local/share/ca-certificates",
    ];

    public static IEnumerable<string> Components => ChangedComponents.All.Select(c => c.Name);

    /// <summary>What kubeadm and the owner give a component: on one master, or with the patches of all.</summary>
    public static PodPaths Of(ClusterSettings settings, string component, ClusterMember? master = null)
    {
        var field = component == ChangedComponents.Etcd ? "etcd.local" : ChangedComponents.All.Single(c => c.Name == component).Field;
        var own = ConfigurationText
            .Read(settings.KubeadmConfiguration ?? "")
            .Find(d => d.Find("kind")?.Value == ConfigurationFields.Cluster)
            ?.Find(field);
        var volumes = (own?.Find("extraVolumes")?.Items ?? []).Select(v =>
            (v.Find("hostPath")?.Value ?? "", v.Find("mountPath")?.Value ?? "")
        );
        var pod = new PodPaths([.. own?.Find("extraArgs")?.Pairs ?? []], [.. KubeadmPaths(component).Select(p => (p, p)), .. volumes]);
        return (settings.Patches ?? [])
            .Where(p => p.Target == component && (master is null || p.AppliesTo(master)))
            .Aggregate(pod, (patched, patch) => patched.With(FileDocument.Read(patch.Text)));
    }

    /// <summary>The components that read a file of the master. If no flag names it, another file does, usually the API server's.</summary>
    public static IEnumerable<string> Readers(ClusterSettings settings, string path)
    {
        var pods = Components.Select(c => (Name: c, Pod: Of(settings, c))).ToList();
        var naming = pods.FindAll(c => Named(c.Pod).Any(f => (c.Pod.OnHost(f.Path) ?? f.Path) == path));
        var mounting = pods.FindAll(c => c.Pod.Sees(path) && !KubeadmPaths(c.Name).Any(m => PodPaths.IsIn(path, m)));
        return (naming.Count > 0 ? naming : mounting).Select(c => c.Name).DefaultIfEmpty(ChangedComponents.ApiServer);
    }

    /// <summary>The files of the settings that the panel mounts for a component. kubeadm has no such volumes for etcd.</summary>
    public static IEnumerable<string> ToMount(ClusterSettings settings, string component)
    {
        var pod = Of(settings, component);
        return (settings.Files ?? [])
            .Select(file => file.Path)
            .Where(path => component != ChangedComponents.Etcd && pod.OnHost(path) is null)
            .Where(path => Named(pod).Any(f => f.Path == path) || (!pod.Sees(path) && Readers(settings, path).Contains(component)));
    }

    /// <summary>A sentence for each file that a flag names, and that is not mounted into its component.</summary>
    public static IEnumerable<Message> Unseen(ClusterSettings settings, KubernetesVersion version) =>
        from component in Components
        let pod = Of(settings, component)
        let seesPki = !version.IsAtLeast(1, 31) && pod.Sees(Certificates[0])
        from flag in Inputs(pod)
        where pod.OnHost(flag.Path) is null && !ToMount(settings, component).Contains(flag.Path)
        where !(seesPki && PodPaths.IsIn(flag.Path, "/etc/pki"))
        select component == ChangedComponents.Etcd
            ? FileMessages.PathUnseenByEtcd(flag.Name, flag.Path)
            : FileMessages.PathUnseen(component, flag.Name, flag.Path);

    /// <summary>The master's files that flags name, and that neither kubeadm nor the settings bring.</summary>
    public static IEnumerable<string> Needed(ClusterSettings settings, ClusterMember? master = null) =>
        Components.SelectMany(c => ReadBy(Of(settings, c, master))).Where(p => !IsBrought(settings, p)).Distinct();

    /// <summary>The master's files that the flags of a pod name.</summary>
    public static IEnumerable<string> ReadBy(PodPaths pod) => Inputs(pod).Select(f => pod.OnHost(f.Path)).OfType<string>();

    /// <summary>The master's paths that those files name in turn, as a webhook's kubeconfig does. Some can be no paths at all.</summary>
    /// <param name="read">Returns the text of a master's file, or null.</param>
    public static IEnumerable<string> NamedInFilesOf(PodPaths pod, Func<string, string?> read)
    {
        List<string> paths = [.. Inputs(pod).Select(f => f.Path).Distinct()];
        for (var i = 0; i < Math.Min(paths.Count, MaxFollowed); i++)
        {
            var text = pod.OnHost(paths[i]) is { } path && !MasterFileRules.IsKubeadms(path) ? read(path) : null;
            var named =
                from node in PodPaths.Descendants(text is null ? null : FileDocument.Read(text))
                from field in node.Fields ?? []
                where PathField().IsMatch(field.Key) && field.Value.Value is { Length: > 0 and < 256 } value && InputText.IsPlain(value)
                select Path.GetFullPath(field.Value.Value!, Path.GetDirectoryName(paths[i])!);
            paths.AddRange([.. named.Except(paths)]);
        }

        return paths.Take(MaxFollowed).Select(pod.OnHost).OfType<string>();
    }

    /// <summary>The paths that a master needs for its components' flags, and the volumes that must exist.</summary>
    public static IEnumerable<string> NeededWithVolumes(
        ClusterSettings settings,
        KubernetesVersion version,
        ClusterMember? master = null
    ) =>
        (OwnConfiguration.Read(settings.KubeadmConfiguration, version, [])?.NeededPaths ?? [])
            .Where(p => !IsBrought(settings, p))
            .Union(Needed(settings, master));

    private static bool IsBrought(ClusterSettings settings, string path) =>
        MasterFileRules.IsKubeadms(path) || settings.Files?.Any(f => PodPaths.IsIn(f.Path, path)) == true;

    // From cmd/kubeadm/app/phases/controlplane/volumes.go. Preflight runs before hosts have a kubeadm to ask.
    private static string[] KubeadmPaths(string component) =>
        component switch
        {
            ChangedComponents.Etcd => ["/etc/kubernetes/pki/etcd", "/var/lib/etcd"],
            ChangedComponents.ApiServer => Certificates,
            "kube-scheduler" => ["/etc/kubernetes/scheduler.conf"],
            _ => [.. Certificates, "/etc/kubernetes/controller-manager.conf"],
        };

    // A value can have several: --tls-sni-cert-key=CERTIFICATE,KEY:NAMES. Only the pod knows its variables.
    private static IEnumerable<(string Name, string Path)> Named(PodPaths pod) =>
        pod.Flags.SelectMany(f => f.Value.Split(',', ':').Where(p => p is ['/', not '/', ..] && !p.Contains('$')).Select(p => (f.Name, p)));

    private static IEnumerable<(string Name, string Path)> Inputs(PodPaths pod) => Named(pod).Where(f => InputFlag().IsMatch(f.Name));

    // Other flags name what the component creates itself, or no file at all, as --etcd-prefix does.
    [GeneratedRegex(@"(?:(?<!^log.)file|filepath-\w+|config|key|certificate|authority)\z", RegexOptions.CultureInvariant)]
    private static partial Regex InputFlag();

    [GeneratedRegex(@"(?:path|file|authority|cert|certificate|client-?key|bundle|kubeconfig)\z", RegexOptions.IgnoreCase)]
    private static partial Regex PathField();
}
