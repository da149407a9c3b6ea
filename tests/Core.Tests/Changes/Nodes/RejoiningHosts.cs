using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>Lets the hosts of a bench answer the checks before a rebuild or restore. By default, all pass.</summary>
internal sealed class RejoiningHosts
{
    public RejoiningHosts(ClusterChangeBench bench)
    {
        var other = bench.Sessions.Respond;
        bench.Sessions.Respond = (host, command, stop) =>
            Answer(command) is { } output ? Task.FromResult(FakeSessions.Ok(output)) : other(host, command, stop);

        string? Answer(HostCommand command) =>
            command.Script == HostFactsScript.Command.Script ? Facts()
            : command.Script == RejoiningHost.Script(bench.Cluster.Spec) ? Lines
            : command.Summary != RejoinMessages.ReadHost ? null
            : command.Script.Contains("empty-dir", StringComparison.Ordinal) ? $"{PodsMiB * 1024}"
            : $"free {FreeMiB * 1024}\ninstalled containerd\n{Disk}";
    }

    public static string Driver => Core.Runtime.Containerd.NameOf(Samples.Spec().CgroupDriver);

    public string Lines { get; set; } = "";

    public string MoreFacts { get; set; } = "";

    public string Disk { get; set; } = "";

    public string Owner { get; set; } = "owner a b c";

    public long FreeMiB { get; set; } = 50_000;

    public long PodsMiB { get; set; }

    private string Facts() =>
        $"{MoreFacts}\nmachine x86_64\nkernel 6.1.0\ncpus 4\nmemory 8000000\nsystemd 252\nnftables yes\nipvs yes\n{Owner}\n"
        + $"runtime containerd 1.6.20 {Driver}\nruntime dockerd 19.03.15 running\n"
        + string.Concat(HostFactsScript.SearchedCommands.Select(c => $"command {c}\n"))
        + string.Concat(HostFactsScript.MeasuredPaths.Select(p => $"free {p} {FreeMiB * 1024}\n"))
        + "end ok\n";
}
