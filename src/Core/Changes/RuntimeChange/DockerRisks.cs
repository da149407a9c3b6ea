using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a change to containerd carries over from Docker, and what users must accept to lose.</summary>
internal static class DockerRisks
{
    private const int MaxNamed = 5;

    /// <summary>The registries of the settings together with Docker's, and the hosts of those that the settings cannot hold.</summary>
    public static (List<Registry> Kept, List<string> Lost) Merge(ClusterSpec spec, IEnumerable<Registry> found)
    {
        var kept = (spec.Registries ?? []).ToList();
        var lost = new List<string>();
        foreach (var registry in found)
        {
            var known = kept.Find(r => r.Host == registry.Host);
            var merged = known is null
                ? registry
                : known with
                {
                    Mirrors = [.. known.Mirrors.UnionBy(registry.Mirrors, m => m.TrimEnd('/'))],
                    Ca = known.Ca ?? registry.Ca,
                };
            List<Registry> all = known is null ? [.. kept, merged] : kept.ConvertAll(r => r == known ? merged : r);
            if (RegistryRules.Check(spec with { Registries = all }).Any())
            {
                lost.Add(registry.Host);
            }
            else
            {
                kept = all;
            }
        }

        return (kept, lost);
    }

    public static IEnumerable<Risk> Of(ClusterSpec spec, IReadOnlyList<(string Name, DockerNode Found)> nodes, List<string> lostRegistries)
    {
        foreach (var same in nodes.SelectMany(n => n.Found.Users).GroupBy(u => $"{u.Namespace}/{u.Container}", u => u.Pod))
        {
            yield return new($"docker-socket:{same.Key}", RuntimeChangeMessages.MountsDocker(same.Key, same.Take(MaxNamed)));
        }

        var settings = nodes.SelectMany(n => n.Found.Settings, (node, setting) => (node.Name, Setting: setting));
        foreach (var same in settings.Where(s => s.Setting != "proxy" || spec.ImageProxy is null).GroupBy(s => s.Setting, s => s.Name))
        {
            var names = same.Take(MaxNamed);
            var what = same.Key == "proxy" ? RuntimeChangeMessages.ProxyLost(names) : RuntimeChangeMessages.SettingLost(same.Key, names);
            yield return new($"docker-setting:{same.Key}", what);
        }

        foreach (var host in lostRegistries.Distinct())
        {
            yield return new($"docker-registry:{host}", RuntimeChangeMessages.RegistryLost(host));
        }

        foreach (var (name, found) in nodes.Where(n => n.Found.NeededMiB > n.Found.RoomMiB))
        {
            yield return new($"disk:{name}", RuntimeChangeMessages.DiskTooSmall(name, found.NeededMiB, found.RoomMiB));
        }
    }
}
