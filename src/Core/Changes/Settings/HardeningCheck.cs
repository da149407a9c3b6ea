using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Asks a running cluster what more hardening would mean for its pods.</summary>
internal sealed class HardeningCheck(MemberReader reader, ClusterMember master)
{
    private const int MaxLines = 1000;
    private const int LongestLine = 400;

    public static string MemoryScript { get; } =
        ShellScript.Text("memory-room", ("KUBECTL", KubeadmText.Kubectl), ("RESERVED", HardenedSettings.ReservationFunction));

    public static string BaselineScript { get; } =
        ShellScript.Text(
            "baseline-violations",
            ("KUBECTL", KubeadmText.Kubectl),
            ("NAMESPACES", string.Join(',', HardenedSettings.ExemptNamespaces.Select(n => $"metadata.name!={n}")))
        );

    /// <summary>The warnings for the plan, or null.</summary>
    /// <exception cref="InvalidInputException">kubelet would reject running pods when it restarts with the reservation.</exception>
    public async Task<Message?> CheckAsync(SettingsChange change, CancellationToken cancellationToken)
    {
        var (before, after) = change;
        if (HardenedSettings.ReservesMemory(after) && !HardenedSettings.ReservesMemory(before))
        {
            var full = (await ReadAsync(MemoryScript, cancellationToken)).Select(line => line.Split(' ')).Where(words => words.Length == 3);
            InvalidInputException.ThrowIfAny([
                .. full.Select(w => new FieldError("hardening", HardeningMessages.NoRoom(w[0], w[1], w[2]))),
            ]);
        }

        var enforces = HardenedSettings.EnforcesBaseline(after) && !HardenedSettings.EnforcesBaseline(before);
        var refused = enforces ? await ReadAsync(BaselineScript, cancellationToken) : [];
        return ChangesMessages.Together([
            .. after.Hardening == before.Hardening ? [] : HardenedSettings.Gaps(after),
            refused.Count > 0 ? HardeningMessages.PodsRefused(string.Join("; ", refused)) : null,
        ]);
    }

    private async Task<IReadOnlyList<string>> ReadAsync(string script, CancellationToken cancellationToken)
    {
        var read = await reader.RunAsync(
            [master],
            HardeningMessages.ReadPods,
            _ => script,
            (_, result) =>
                result.Succeeded
                    ? HostAnswer.Read(master.HostName, HardeningMessages.Pods, result.Output, output =>
                        HostAnswer.List(
                            "pods",
                            output
                                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                                .Select(line => result.Redactor.Clean(HostAnswer.Text("pod", line, LongestLine))),
                            MaxLines
                        )
                    )
                    : throw new CommandFailedException(master.HostName, HardeningMessages.ReadPods, result.ExitCode, result.LastLine),
            cancellationToken
        );
        return read[0].Answer ?? throw new ConflictException(read[0].Error!.Reason);
    }
}
