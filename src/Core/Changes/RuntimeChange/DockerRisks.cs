using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>What a change to containerd carries over from Docker, and what users must accept to lose.</summary>
internal static class DockerRisks
{
    private const int MaxNamed = 5;

    /// <summary>
    /// Docker's mirrors and CAs that all masters have, or all workers if they are at least two. All nodes get them, so one node's word is
    /// not enough. <c>Odd</c> has the others, unless the settings already have them.
    /// </summary>
    /// <param name="stopped">The spec of a change that has stopped. The nodes that it has reached no longer have Docker.</param>
    public static (List<Registry> Shared, List<(string Host, string Node)> Odd) Sort(
        ClusterSpec spec,
        IReadOnlyList<(string Name, DockerNode Found)> nodes,
        ClusterSpec? stopped
    )
    {
        var shared = (stopped?.Registries ?? []).Select(r => r with { User = null, Password = null }).ToList();
        List<(string, string)> odd = [];
        var found = nodes.SelectMany(n => n.Found.Registries, (node, registry) => (node.Name, Registry: registry));
        foreach (var same in found.GroupBy(f => (f.Registry.Host, string.Join(' ', f.Registry.Mirrors), f.Registry.Ca)))
        {
            var registry = same.First().Registry;
            var lacking = spec.Members.ExceptBy(same.Select(f => f.Name), m => m.NodeName).ToList();
            if (lacking.Masters().Count == 0 || (lacking.Workers().Count == 0 && spec.Workers.Count() > 1))
            {
                shared.Add(registry);
            }
            else if (!shared.Concat(spec.Registries ?? []).Any(known => Contains(known, registry)))
            {
                odd.AddRange(same.Select(f => (registry.Host, f.Name)));
            }
        }

        return (shared, odd);
    }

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

    public static IEnumerable<Risk> Of(
        ClusterSpec spec,
        IReadOnlyList<(string Name, DockerNode Found)> nodes,
        List<string> lostRegistries,
        List<(string Host, string Node)> odd
    )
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

        foreach (var same in odd.Distinct().Where(o => !lostRegistries.Contains(o.Host)).GroupBy(o => o.Host, o => o.Node))
        {
            yield return new($"docker-registry:{same.Key}", RuntimeChangeMessages.RegistryOfSomeNodes(same.Key, same.Take(MaxNamed)));
        }

        foreach (var (name, found) in nodes.Where(n => n.Found.NeededMiB > n.Found.RoomMiB))
        {
            yield return new($"disk:{name}", RuntimeChangeMessages.DiskTooSmall(name, found.NeededMiB, found.RoomMiB));
        }
    }

    private static bool Contains(Registry known, Registry found) =>
        known.Host == found.Host
        && !found.Mirrors.Except(known.Mirrors.Select(m => m.TrimEnd('/'))).Any()
        && (found.Ca is null || found.Ca == RegistryRules.Certificates(known.Ca ?? ""));
}
