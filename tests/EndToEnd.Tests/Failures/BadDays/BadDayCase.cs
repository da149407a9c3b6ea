using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A failure whose script in <c>Cases</c> plants it, undoes it, and says by itself whether the harm is still there.</summary>
/// <param name="Hosts">Where the script runs, and what is repaired.</param>
/// <param name="Finding">A pattern for its finding, with the node and the cause.</param>
/// <param name="Remedy">The button of that finding.</param>
internal sealed record BadDayCase(string Name, string Hosts, string Finding, string Remedy)
{
    public static BadDayCase JoinPermissions { get; } = new("join-permissions-gone", "h1", "No node could join.*forbidden", "TestCluster");

    public static BadDayCase LostLayers { get; } = new("image-layers-lost", "h5", "h5.* layers of images are gone", "Rebuild");

    /// <summary>Those of a round happen together, and are repaired in this order.</summary>
    public static IReadOnlyList<BadDayCase[]> Rounds { get; } =
    [
        [
            new("wrong-cluster-dns", "h5", "^Worker h5: .*clusterDNS.* by hand", "RevertEdits"),
            new("renewed-but-not-restarted", "h1 h2 h3", "^Master h1: .*refuses kube-scheduler with .Unauthorized", "Repair"),
        ],
        [
            new("stale-host-port-rule", "h4", "^Worker h4: The NAT rule .* 80, 443", "Repair"),
            new("web-server-takes-port-80", "h5", "^Worker h5: .*socat listens on port 80.*address already in use", "Diagnose"),
            new("vrrp-filtered", "h2", "Several masters hold .*h2.*VRRP", "Diagnose"),
        ],
        [
            new("kubelet-checkpoint-damaged", "h4", "h4.*/cpu_manager_state.* kubelet exits with .*checkpoint", "Repair"),
            new("bridge-deleted", "h3", "^Master h3: Running pods have lost", "Repair"),
        ],
    ];

    /// <summary>True if a repair must heal it. Otherwise the repair must fail.</summary>
    public bool IsForRepair => Remedy == "Repair";

    public async Task RunAsync(LabHosts lab, string action)
    {
        foreach (var host in Hosts.Split(' '))
        {
            await lab.RunAsync(host, $"cat > /root/case.sh; bash /root/case.sh {action}", Script);
        }
    }

    /// <summary>True if the script finds no harm on any of the hosts. It fails if the script cannot tell.</summary>
    public async Task<bool> IsGoneAsync(LabHosts lab)
    {
        const string Check = """cat > /root/case.sh; bash /root/case.sh check && echo "verdict 0" || echo "verdict $?" """;
        var outputs = await Task.WhenAll(Hosts.Split(' ').Select(host => lab.RunAsync(host, Check, Script)));
        Assert.All(outputs, output => Assert.Matches("verdict [01]", output));
        return outputs.All(output => output.Contains("verdict 1", StringComparison.Ordinal));
    }

    private string Script => File.ReadAllText(Path.Combine(Repository.Root, "tests/EndToEnd.Tests/Failures/BadDays/Cases", $"{Name}.sh"));
}
