using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that the deployment can write the files and folders that it changes, and that a master has those that it reads.
/// </summary>
internal sealed record FilesCheck() : PreflightCheck("files")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var runtime = ContainerRuntimes.Of(subject.Package.Manifest.Runtime);
        var unused = ContainerRuntimes.All.Where(r => r != runtime).Select(r => r.Data);
        (IReadOnlyList<string> Paths, Func<IReadOnlyList<string>, Message> Fix)[] obstacles =
        [
            (subject.Facts.ReadOnlyMounts, PreflightMessages.MountsReadOnly),
            (subject.Facts.ImmutablePaths, PreflightMessages.PathsImmutable),
            (subject.Facts.DanglingLinks.Except(unused).ToList(), PreflightMessages.LinksDangling),
            (subject.MissingPaths, PreflightMessages.MountedPathsMissing),
        ];
        var found = obstacles.Where(o => o.Paths.Count > 0).ToList();
        var version = subject.Package.Manifest.Version;
        // The components of an existing cluster already run with their flags.
        var isChecked = subject.Role == NodeRole.ControlPlane && subject.Request.Members.Count == 0;
        var unseen = isChecked ? ComponentPaths.Unseen(SettingsOf(subject.Request, version, []), version).ToList() : [];
        return found.Count + unseen.Count == 0
            ? Found(PreflightMessages.Writable)
            : Found(found.Count == 0 ? FileMessages.NotMounted : string.Join(", ", found.SelectMany(o => o.Paths)))
                .Fails(Message.Join(" ", found.Select(o => o.Fix(o.Paths)).Concat(unseen)))
                .Offers(Fixes(subject.Host, subject.Facts));
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts)
    {
        var quoted = string.Join(' ', facts.ImmutablePaths.Select(ShellText.Quote));
        return quoted.Length == 0 ? [] : [new HostFix($"chattr -i {quoted}", $"chattr +i {quoted}")];
    }

    /// <summary>What all masters of a request get, in the form for <see cref="ComponentPaths"/>.</summary>
    public static ClusterSettings SettingsOf(ClusterRequest request, KubernetesVersion version, List<FieldError> errors) =>
        request.Settings with
        {
            KubeadmConfiguration = OwnConfiguration.Read(request.Settings.KubeadmConfiguration, version, errors)?.Text,
            Patches = request.Settings.Patches?.Where(p => p.Nodes is null).ToList(),
        };
}
