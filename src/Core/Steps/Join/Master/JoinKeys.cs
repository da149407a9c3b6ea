using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>A joining master has the encryption keys from the time of planning. Somebody can have added one by hand since.</summary>
internal static class JoinKeys
{
    private static readonly ReadCommand Read = new("encryption-keys");

    public static IEnumerable<PlannedCommand> Plan(ClusterSpec spec, ClusterMember target) =>
        EncryptionSettings.PathOn(target, spec) is { } path
            ? [Read.Plan(FileMessages.ReadEncryption, $"cat -- {ShellText.Quote(path)}").OnAnyMaster()]
            : [];

    /// <summary>Asks only the master that serves the join, so that no other is needed.</summary>
    /// <exception cref="CommandFailedException">One of the two could not read what the other stores.</exception>
    public static async Task CheckAsync(StepContext context, ClusterMember master)
    {
        if (
            context.HasCommand(Read)
            && await ReadAsync(context, master) is { } present
            && await ReadAsync(context, context.Target) is { } own
            && own.WhyNotAfter(context.Target.HostName, [present]) is not null
        )
        {
            var why = FileStepMessages.KeysChanged(EncryptionSettings.PathOn(context.Target, context.Spec)!, master.HostName);
            throw context.Failure(FileMessages.ReadEncryption, why, FailureKind.Configuration);
        }
    }

    private static async Task<EncryptionKeys?> ReadAsync(StepContext context, ClusterMember host) =>
        await context.TryReadAsync(Read, host) is { Succeeded: true, IsCut: false } file ? EncryptionKeys.Read(file.Output) : null;
}
