using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>What a running cluster has of MetalLB.</summary>
/// <param name="Managers">The field managers of its CRD. Empty if it is not installed.</param>
/// <param name="Pool">The ranges in the panel's pool.</param>
/// <param name="Services">Each address of a LoadBalancer Service.</param>
internal sealed record LoadBalancerUse(
    IReadOnlyList<string> Managers,
    IReadOnlyList<string> Pool,
    IReadOnlyList<(string Name, string Address)> Services
)
{
    private const int MaxLength = 400;

    public static string Script => ShellScript.Text("read-load-balancers", ("KUBECTL", KubeadmText.Kubectl));

    /// <exception cref="FormatException">A text is invalid.</exception>
    public static LoadBalancerUse Parse(string output)
    {
        var lines = HostAnswer.Lines(output);
        return new(
            [.. Texts("managers").SelectMany(line => line.Split(' '))],
            [.. Texts("range").Select(range => range.Replace(" ", "", StringComparison.Ordinal))],
            [.. Texts("service").Select(line => line.Split(' ')).SelectMany(words => words[1..], (words, address) => (words[0], address))]
        );

        IEnumerable<string> Texts(string key) => lines[key].Select(line => HostAnswer.Text(key, line, MaxLength));
    }

    /// <summary>What is lost if the pool gets the ranges of <see cref="SettingsChange.After"/>.</summary>
    public IEnumerable<Risk> Risks(SettingsChange change)
    {
        var present = Ipv4Range.ParseAll(Pool.Concat(MetalLb.Pool(change.Before)));
        var wanted = Ipv4Range.ParseAll(change.After.LoadBalancerIps);
        var losing = Services.Where(s => present.Any(r => r.Contains(s.Address)) && !wanted.Any(r => r.Contains(s.Address))).ToList();
        if (losing.Count > 0)
        {
            var named = DrainText.Some(losing.ConvertAll(s => $"{s.Name} ({s.Address})"));
            yield return new("load-balancer-ips-in-use", MetalLbMessages.ServicesLoseAddresses(named));
        }

        var known = Ipv4Range.ParseAll(change.Before.LoadBalancerIps).Concat(wanted).ToList();
        var edited = Pool.Where(text => Ipv4Range.Parse(text) is not { } range || !known.Exists(k => k.Contains(range))).ToList();
        if (edited.Count > 0)
        {
            yield return new("load-balancer-pool-edited", MetalLbMessages.PoolEdited(edited.Take(20)));
        }
    }
}
