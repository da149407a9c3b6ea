using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Changes;

/// <summary>Checks the paths that a change of settings adds, as preflight does for new masters. The others are known to work.</summary>
internal static class NewPaths
{
    /// <exception cref="InvalidInputException">A component would not find a file.</exception>
    public static async Task CheckAsync(SettingsChange change, MemberReader reader, CancellationToken cancellationToken)
    {
        var (before, after) = change;
        var unseen = ComponentPaths
            .Unseen(after, after.Version)
            .ExceptBy(ComponentPaths.Unseen(before, before.Version).Select(m => m.English), m => m.English);
        var needed = after.ControlPlane.ToDictionary(m => m, m => Needed(after, m).Except(Needed(before, m)).ToList());
        var missing = (await FindMissingAsync(needed, reader, cancellationToken)).Select(m =>
            FileMessages.PathMissing(m.Master.HostName, m.Path)
        );
        InvalidInputException.ThrowIfAny([.. unseen.Concat(missing).Select(m => new FieldError(OwnConfiguration.Field, m))]);
    }

    /// <summary>The needed paths that masters lack. Skips masters that do not respond.</summary>
    public static async Task<List<(ClusterMember Master, string Path)>> FindMissingAsync(
        Dictionary<ClusterMember, List<string>> needed,
        MemberReader reader,
        CancellationToken cancellationToken
    )
    {
        var answers = await reader.RunAsync(
            needed.Keys.Where(m => needed[m].Count > 0),
            PreflightMessages.FindMountedPaths,
            master => MountedPathsScript.For(needed[master]).Script,
            (master, result) => MountedPathsScript.Parse(needed[master], result),
            cancellationToken
        );
        return [.. answers.SelectMany(a => a.Answer ?? [], (a, path) => (a.Member, path))];
    }

    private static IEnumerable<string> Needed(ClusterSpec spec, ClusterMember master) =>
        ComponentPaths.NeededWithVolumes(spec, spec.Version, master);
}
