using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Claims a host for the cluster. The fence writes the owner, and the host's original state is recorded on the host and in the panel.
/// Refuses a host with another Kubernetes installation, and a host of another panel or cluster until an administrator takes it over.
/// </summary>
public sealed class ClaimHost : IStep
{
    /// <inheritdoc/>
    public string Key => "claim-host";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.ClaimHostTitle;

    /// <summary>Reads the fence's mark: panel, cluster and last writer, separated by blanks. Empty if there is none.</summary>
    internal static PlannedCommand Owner => PlannedCommand.Read("owner", HostStepMessages.ReadOwner, ShellScript.Text("read-owner"));

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Owner,
            PlannedCommand.Read(
                "leftover",
                HostStepMessages.FindKubernetes,
                ShellScript.Text(
                    "find-kubernetes",
                    ("PATHS", string.Join(' ', HostFactsScript.LeftoverPaths.Prepend(HostFactsScript.InstalledPanel)))
                )
            ),
            PlannedCommand.Change(
                "take-over",
                HostStepMessages.TakeOverHost,
                $"cp -p {HostDirectories.Root}/lease {HostDirectories.Root}/lease.taken-over"
            ),
            HostSnapshot.Machine,
            HostSnapshot.Read,
            HostSnapshot.Restore,
            PlannedCommand.Change("claim", HostStepMessages.RecordHost, HostSnapshot.Make) with
            {
                Timeout = TimeSpan.FromMinutes(2),
            },
            PlannedCommand.Read("read-record", HostStepMessages.ReadRecord, HostSnapshot.Pack),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var owner = await context.ReadAsync("owner", cancellationToken);
        var foreign = owner.Length > 0 && !context.IsOurs(owner);
        var leftover = owner.Length > 0 && !foreign ? "" : await context.ReadAsync("leftover", cancellationToken);
        if (leftover.Length > 0)
        {
            throw new CommandFailedException(
                context.Target.HostName,
                HostStepMessages.HostInUse,
                1,
                leftover == HostFactsScript.InstalledPanel
                    ? HostStepMessages.PanelInstalled
                    : HostStepMessages.KubernetesFound(leftover, foreign),
                FailureKind.Configuration
            );
        }

        if (foreign)
        {
            var mark = owner.Split(' ');
            var user = context.TakenOverBy
                ?? throw new CommandFailedException(
                    context.Target.HostName,
                    HostStepMessages.HostInUse,
                    Fence.Foreign,
                    HostStepMessages.HostIsForeign(mark),
                    FailureKind.Foreign
                );
            await context.SayAsync(HostStepMessages.HostTakenOver(user, mark), cancellationToken);
            await context.TakeOverAsync("take-over", cancellationToken);
        }

        // A second record would contain the panel's changes as the original state.
        var isRecorded = await context.Snapshot.ExistsAsync(cancellationToken);
        if (isRecorded && await context.ReadAsync("record", cancellationToken) == "missing")
        {
            if (await HostSnapshot.OpenAsync(context, cancellationToken) is { } record)
            {
                await context.ChangeAsync("restore-record", cancellationToken, input: record);
            }
            else
            {
                await context.SayAsync(HostStepMessages.RecordCreatedAgain, cancellationToken);
                isRecorded = false;
            }
        }

        // Necessary even if the host is already this cluster's, because the fence raises the token that the host has seen.
        await context.ChangeAsync("claim", cancellationToken);
        if (!isRecorded)
        {
            await HostSnapshot.SaveAsync(context, cancellationToken);
        }

        // The keys are ready when the host has received the package.
        if (context.IsJoining(context.Target))
        {
            MasterFiles.PrepareKeys(context.Spec, context.Target.Role, context.Keys);
        }
    }
}
