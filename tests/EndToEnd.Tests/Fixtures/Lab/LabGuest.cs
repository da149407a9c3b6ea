using ClusterPanel.Core.Clusters;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>A virtual machine of the lab, from lab/guest, with its own kernel, real swap and settings of its owner.</summary>
internal sealed class LabGuest : IAsyncDisposable
{
    private static readonly string Tool = Path.Combine(Repository.Root, "lab", "guest");

    private LabGuest(string name, string address)
    {
        Name = name;
        Address = address;
    }

    /// <summary>Why no guest can start, or null.</summary>
    public static string? Missing => LabHosts.Missing;

    public string Name { get; }

    public string Address { get; }

    /// <summary>Starts a new guest with options of lab/guest, and waits until SSH responds.</summary>
    public static async Task<LabGuest> UpAsync(string name, params string[] options)
    {
        await Shell.RunAsync(Tool, ["wipe", name], TimeSpan.FromMinutes(1));
        await Shell.RunAsync(Tool, ["up", name, .. options], TimeSpan.FromMinutes(10));
        var words = (await Shell.RunAsync(Tool, ["wait", name], TimeSpan.FromMinutes(5))).Split(' ');
        return new LabGuest(name, words[1]);
    }

    public Task<string> RunAsync(string script) => RunAsync(script, "");

    public Task<string> RunAsync(string script, string input) =>
        Shell.RunAsync(Tool, ["ssh", Name, script], TimeSpan.FromMinutes(5), input);

    /// <summary>The same, with the output of a command on this machine as its input.</summary>
    public Task<string> PipeAsync(string command, string script) =>
        Shell.RunAsync("sh", ["-c", $"{command} | '{Tool}' ssh {Name} '{script}'"], TimeSpan.FromMinutes(5));

    /// <summary>True if a shell script inside the guest succeeds.</summary>
    public async Task<bool> TryAsync(string script) =>
        (await Shell.TryAsync(Tool, ["ssh", Name, script], TimeSpan.FromMinutes(5))).Code == 0;

    /// <summary>Removes the programs and the route that minimal installations lack.</summary>
    public Task MakeBareAsync() => Shell.RunAsync(Tool, ["bare", Name], TimeSpan.FromMinutes(5));

    public Task RebootAsync() => Shell.RunAsync(Tool, ["reboot", Name], TimeSpan.FromMinutes(5));

    /// <summary>Restarts a worker of the cluster, and waits until the virtual IP serves it and its kubelet has renewed the Lease.</summary>
    public async Task RebootAsync(Scenario scenario, ClusterSpec spec)
    {
        await RebootAsync();
        await Poll.UntilAsync(
            () => TryAsync($"curl -sf --max-time 5 --cacert /etc/clusterpanel/ca.crt https://{spec.VirtualIp}:6443/readyz"),
            "the VIP serves after the reboot",
            TimeSpan.FromMinutes(3)
        );
        var renewed = $"{Life.Kubectl} -n kube-node-lease get lease {Name} -o 'jsonpath={{.spec.renewTime}}'";
        await scenario.UntilHostAsync(
            "h1",
            $"[ \"$(date -d \"$({renewed})\" +%s)\" -ge {DateTimeOffset.UtcNow.ToUnixTimeSeconds()} ]",
            TimeSpan.FromMinutes(3)
        );
    }

    /// <summary>The lines of <see cref="HostSnapshot"/>. Unloads IPVS again, which ipvsadm loads.</summary>
    public async Task<IReadOnlyList<string>> SnapshotAsync()
    {
        var lines = await HostSnapshot.TakeAsync(RunAsync);
        await RunAsync("modprobe -r ip_vs");
        return lines;
    }

    public async ValueTask DisposeAsync() => await Shell.RunAsync(Tool, ["wipe", Name], TimeSpan.FromMinutes(1));
}
