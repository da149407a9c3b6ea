using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Turns a step into a request that changes the cluster as its record is now.</summary>
/// <param name="hosts">Three masters, two workers, and a host that joins and leaves.</param>
internal sealed class SequenceRequests(Scenario scenario, Doctor doctor, IReadOnlyList<Host> hosts)
{
    public const string Image = "example.org/shop:1.0";

    private static readonly CancellationToken None = CancellationToken.None;

    public async Task<ClusterChange> OfAsync(SequenceStep step)
    {
        var id = doctor.Id;
        var spec = (await scenario.Backend.ClusterStore.FindAsync(id, None))!.Spec;
        var hasSpare = spec.Holds(hosts[5].Id);
        return step.Change switch
        {
            SequenceChange.Settings => new ChangeSettings(id, spec with { KubeadmConfiguration = Configuration(step.Choice) }),
            SequenceChange.Hardening => new ChangeSettings(id, HardeningProfile.Choose(spec, Other(spec.Hardening?.Level, step.Choice))),
            SequenceChange.Images => spec.Images is null ? new ChangeImages(id, [await UploadAsync()], []) : new(id, [], [Image]),
            SequenceChange.FloatingIp => new ChangeFloatingIp(id, Other(spec.FloatingIp, 150, step.Choice)),
            SequenceChange.GatewayIp => new ChangeFloatingIp(id, Other(spec.GatewayIp, 160, step.Choice), OfGateway: true),
            SequenceChange.Join when !hasSpare => new AddNodes(id, [], [hosts[5].Id]),
            SequenceChange.Join or SequenceChange.Removal => new RemoveNodes(id, [], [Worker(spec).HostId], [], new()),
            SequenceChange.Repair => new RepairNodes(id, [Node(spec, step.Choice).HostId]),
            SequenceChange.Rebuild => new RebuildNode(id, Node(spec, step.Choice).HostId, new()),
            SequenceChange.Backup => new BackUpCluster(id),
            _ => new RestoreCluster(id, (await scenario.Backend.Backups.ListAsync(id, None)).MinBy(b => b.TakenAt)!.Id),
        };
    }

    /// <summary>Makes an archive with <see cref="Image"/>, and returns its path.</summary>
    public static async Task<string> ExportAsync(Scenario scenario)
    {
        const string Ctr = "ctr -n k8s.io images";
        const string Export = $"{Ctr} tag {ClusterUse.LabImage} {Image} >&2; {Ctr} export - {Image}; {Ctr} rm {Image} >&2";
        var tool = Path.Combine(Repository.Root, "lab", "hosts");
        await Shell.RunAsync(
            "sh",
            ["-c", "\"$0\" exec h1 sh -ec \"$1\" > \"$2\"", tool, Export, ArchiveIn(scenario)],
            TimeSpan.FromMinutes(2)
        );
        return ArchiveIn(scenario);
    }

    private static string ArchiveIn(Scenario scenario) => Path.Combine(scenario.DataDirectory, "shop.tar");

    // h1 runs the test's kubectl, and h5 is the worker that is switched off.
    private static ClusterMember Node(ClusterSpec spec, int choice)
    {
        var nodes = spec.Members.Where(m => m.HostName is not ("h1" or "h5")).ToList();
        return nodes[choice % nodes.Count];
    }

    private static ClusterMember Worker(ClusterSpec spec) => spec.Workers.Last(m => m.HostName != "h5");

    private static string Configuration(int choice) =>
        $$"""
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            scheduler: {extraArgs: [{name: kube-api-burst, value: "{{200 + choice}}"}]}
            ---
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            maxPods: {{120 + choice}}
            """;

    private static HardeningLevel Other(HardeningLevel? present, int choice) =>
        Enum.GetValues<HardeningLevel>().Except([present ?? HardeningLevel.None]).ElementAt(choice % 2);

    private string? Other(string? present, int first, int choice)
    {
        string?[] addresses = [null, new SharedAddress(scenario.Lab, first).Address, new SharedAddress(scenario.Lab, first + 1).Address];
        return addresses.Except([present]).ElementAt(choice % 2);
    }

    private async Task<string> UploadAsync()
    {
        if (!File.Exists(ArchiveIn(scenario)))
        {
            await doctor.SucceedsAsync("images", "upload", await ExportAsync(scenario));
        }

        return Image;
    }
}
