using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Finds the right content of a master's file. Keys come from other masters, because the panel's record can be older.</summary>
internal static class MasterFileSource
{
    private static readonly ReadCommand ReadFile = new("read-file");
    private static readonly ReadCommand ReadsSecrets = new("reads-secrets");

    public static PlannedCommand[] Planned { get; } =
    [
        ReadFile
            .Plan(NodePartMessages.ReadFileOfOthers, ShellScript.Text("read-master-file"), input: NodePartMessages.PathInput)
            .OnAnyMaster(),
        ReadsSecrets
            .Plan(
                NodePartMessages.ReadAllSecrets,
                ShellScript.Text("reads-all-secrets", ("KUBECTL", KubeadmText.Kubectl)),
                minutes: 5,
                input: NodePartMessages.PathInput
            )
            .OnAnyMaster(),
    ];

    /// <summary>Another tool can keep the shared keys elsewhere.</summary>
    public static IReadOnlyList<string> Paths(ClusterSpec spec) =>
        [.. SettingFiles.Paths(spec), .. spec.OtherMaker is null ? SharedKeys.Paths : []];

    /// <exception cref="CommandFailedException">The right content is uncertain.</exception>
    public static async Task<byte[]> ReadAsync(StepContext context, string path)
    {
        var recorded = (await SettingFiles.OpenAsync(context.Spec, context.OpenAsync)).GetValueOrDefault(path);
        var encrypts = path == EncryptionSettings.PathOn(context.Target, context.Spec);
        if (recorded is not null && !encrypts)
        {
            return recorded;
        }

        List<byte[]> copies = [];
        List<byte[]> proven = [];
        foreach (var master in context.Masters.Where(m => m.HostId != context.Target.HostId))
        {
            if (await TryReadAsync(context, ReadFile, master, path) is { } copy && await SharedKeys.IsTrustedAsync(context, path, copy))
            {
                copies.Add(copy);
                if (!encrypts || await TryReadAsync(context, ReadsSecrets, master, path) is not null)
                {
                    proven.Add(copy);
                }
            }
        }

        if (
            proven is [var first, ..]
            && AreAll(proven, first)
            && (encrypts || proven.Count > 1 || await IsConfirmedAsync(context, path, first))
        )
        {
            return first;
        }

        // Where no key is left to lose, and nobody has another, the record is the only one.
        var isLost = await TryReadAsync(context, ReadFile, context.Target, path) is null;
        if (recorded is not null && isLost && AreAll(copies, recorded))
        {
            return recorded;
        }

        var why = encrypts ? NodePartMessages.KeysUncertain(path) : NodePartMessages.FileUncertain(path);
        throw context.Failure(NodePartMessages.FileStays, why, FailureKind.Configuration);
    }

    // What only one master offers must fit the target's other half of the pair. Without that half, no third master may be left to ask.
    private static async Task<bool> IsConfirmedAsync(StepContext context, string path, byte[] copy)
    {
        if (
            SharedKeys.CounterpartOf(path) is { } counterpart
            && await TryReadAsync(context, ReadFile, context.Target, counterpart) is { } own
        )
        {
            return SharedKeys.Fit(path, Encoding.UTF8.GetString(copy), Encoding.UTF8.GetString(own));
        }

        return context.Masters.Count() == 2 || (path == SharedKeys.ClusterAuthority && await context.Kubeconfig.OpenAsync() is not null);
    }

    private static bool AreAll(List<byte[]> copies, byte[] content) => copies.TrueForAll(copy => copy.AsSpan().SequenceEqual(content));

    // Null if the command fails, or if another master does not respond.
    private static async Task<byte[]?> TryReadAsync(StepContext context, ReadCommand command, ClusterMember master, string path)
    {
        try
        {
            var result = await context.TryReadAsync(command, master, Encoding.UTF8.GetBytes(path + "\n"));
            return result is { Succeeded: true, IsCut: false } ? result.RawOutput.ToArray() : null;
        }
        catch (HostException e) when (master.HostId != context.Target.HostId)
        {
            await context.SayAsync(e.Reason);
            return null;
        }
    }
}
