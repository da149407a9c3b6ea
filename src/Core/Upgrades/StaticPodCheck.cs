using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Upgrades;

/// <summary>
/// Finds the flags and volumes of a master's static pods that an upgrade loses: those that the master's own kubeadm does not write from
/// the cluster's configuration. Findings contain no values of flags, which can be secret.
/// </summary>
internal static class StaticPodCheck
{
    private const string Encryption = "encryption-provider-config";
    private const int MaximumItemLength = 1024;
    private const int ShownItems = 100;

    // Ten times the manifests of a master.
    private const int MaximumLength = 128 * 1024;

    private static readonly ReadCommand ReadManifests = new("manifests");

    // They depend on the members at the time of the join, and etcd only reads them at its first start.
    private static readonly string[] OfFirstStart = ["initial-cluster", "initial-cluster-state"];

    /// <summary>The command that reads a master.</summary>
    public static PlannedCommand Command(ClusterSpec spec, ClusterMember master) =>
        ReadManifests.Plan(
            UpgradesMessages.ReadManifests,
            ShellScript.Text("render-manifests", [("KUBECTL", KubeadmText.Kubectl), .. MasterConfiguration.Arguments(spec, master)])
        );

    /// <summary>Reads a master and runs the check.</summary>
    /// <exception cref="HostException">The master does not respond, or its output is invalid.</exception>
    public static async Task<Finding> CheckAsync(ClusterMember master, CheckReader read) =>
        await read(ReadManifests) is var result && result.Succeeded
            ? HostAnswer.Read(master.HostName, UpgradesMessages.Manifests, result.Output, Of)
            : throw new CommandFailedException(
                master.HostName,
                UpgradesMessages.ReadManifests,
                result.ExitCode,
                (result with { Output = "" }).FailureLines
            )
            {
                CommandKey = ReadManifests.Key,
            };

    /// <summary>The finding, from the output of <see cref="Command"/>. If it is invalid, exceptions have several types.</summary>
    internal static Finding Of(string output)
    {
        if (output.Length > MaximumLength)
        {
            throw new MalformedException(HostsMessages.AnswerTooLong(MaximumLength));
        }

        var sections = ("\n" + output).Split("\n# ").Select(s => s.Split('\n', 2)).ToLookup(s => s[0], s => s.ElementAtOrDefault(1) ?? "");
        if (sections["failed"].FirstOrDefault() is { } reason)
        {
            return NotCompared(string.Concat(reason.Split('\n')[0].Replace('\t', ' ').Take(MaximumItemLength)));
        }

        List<(Message Item, bool Decrypts)> lost = [];
        foreach (var component in new[] { "kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd" })
        {
            try
            {
                var written = sections[$"kubeadm {component}"].Select(m => StaticPod.Parse(component, m)).ToList();
                lost.AddRange(sections[$"host {component}"].SelectMany(m => Lost(component, StaticPod.Parse(component, m), written)));
            }
            catch (FormatException e)
            {
                // kubelet accepts aliases, and keys that occur twice.
                return NotCompared($"{component}.yaml: " + e.Reason);
            }
        }

        var blocks = lost.Exists(l => l.Decrypts);
        return lost.Count == 0
            ? UpgradeChecks.StaticPods.Found(UpgradesMessages.None)
            : UpgradeChecks
                .StaticPods.Found(UpgradesMessages.EditsLost(lost.Distinct().Count()))
                .FailsOrWarns(blocks, blocks ? UpgradesMessages.KeepEncryption : UpgradesMessages.KeepEdits)
                .Affects(lost.Distinct().OrderByDescending(l => l.Decrypts).Take(ShownItems).Select(l => Item(l.Item)));

        Finding NotCompared(Message why) =>
            UpgradeChecks
                .StaticPods.Found(UpgradesMessages.NotCompared)
                .FailsOrWarns(
                    sections["host kube-apiserver"].Any(m => m.Replace('_', '-').Contains(Encryption, StringComparison.Ordinal)),
                    UpgradesMessages.CompareAgain
                )
                .Affects([Item(why)]);
    }

    private static IEnumerable<(Message Item, bool Decrypts)> Lost(string component, StaticPod pod, List<StaticPod> written)
    {
        var kept = written.SelectMany(p => p.Flags).Select(f => (Stable(f.Name), f.Value)).ToHashSet();
        var keys = pod.Flags.LastOrDefault(f => Stable(f.Name) == Encryption).Value;
        return pod
            .Flags.Where(f => !OfFirstStart.Contains(f.Name) && !kept.Contains((Stable(f.Name), f.Value)))
            .Select(f => ((Message)$"{component} --{f.Name}", Stable(f.Name) == Encryption))
            .Concat(
                pod.Volumes.Except(written.SelectMany(p => p.Volumes))
                    .Select(v =>
                        (
                            UpgradesMessages.Volume(component, v.Source, v.Path),
                            Holds(v.Path, keys) && !written.Exists(p => OnHost(p, keys) == OnHost(pod, keys))
                        )
                    )
            );
    }

    // Another volume can give the container the same file.
    private static string? OnHost(StaticPod pod, string file) =>
        pod
            .Volumes.Where(v => Holds(v.Path, file))
            .OrderBy(v => v.Path.Length)
            .Select(v => v.Source + file[v.Path.Length..])
            .LastOrDefault();

    private static bool Holds(string path, string? file) => file is not null && $"{file}/".StartsWith($"{path}/", StringComparison.Ordinal);

    // Flags lose this prefix, and the configuration gets the new name before the manifests do.
    private static string Stable(string flag) => flag.Replace("experimental-", "", StringComparison.Ordinal);

    private static Message Item(Message item) =>
        item.WithText(HostAnswer.Text(UpgradesMessages.ManifestItem, item.English, MaximumItemLength));
}
