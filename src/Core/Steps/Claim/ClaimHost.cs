using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Claims a host for the cluster. The fence writes the owner, and the host's original state is recorded on the host and in the panel.
/// Refuses a host with another Kubernetes installation, and a host of another panel or cluster until an administrator takes it over.
/// </summary>
internal sealed class ClaimHost : IStep
{
    public static readonly ReadCommand<string> Owner = new("owner", mark => mark);
    public static readonly ChangeCommand TakeOver = new("take-over");
    private static readonly CheckCommand IsUnused = new("leftover", expected: "");
    private static readonly ChangeCommand Claim = new("claim");

    public string Key => "claim-host";

    public Message Title => HostStepMessages.ClaimHostTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Prepare;

    /// <summary>Reads the fence's mark: panel, cluster and last writer, separated by blanks. Empty if there is none.</summary>
    public static PlannedCommand PlanOwner => Owner.Plan(HostStepMessages.ReadOwner, ShellScript.Text("read-owner"));

    public static PlannedCommand PlanTakeOver =>
        TakeOver.Plan(HostStepMessages.TakeOverHost, $"cp -p {HostDirectories.Root}/lease {HostDirectories.Root}/lease.taken-over");

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlanOwner,
            IsUnused.Plan(
                HostStepMessages.FindKubernetes,
                ShellScript.Text(
                    "find-kubernetes",
                    ("PATHS", string.Join(' ', HostFactsScript.LeftoverPaths)),
                    ("PANEL", HostFactsScript.InstalledPanel)
                )
            ),
            PlanTakeOver,
            .. InstallTools.Planned,
            .. HostSnapshot.PlanRestore,
            Claim.Plan(HostStepMessages.RecordHost, HostSnapshot.Make, minutes: 2),
            HostSnapshot.PlanSave(HostStepMessages.ReadRecord),
        ];

    public async Task RunAsync(StepContext context)
    {
        var owner = await context.ReadAsync(Owner);
        var foreign = owner.Length > 0 && !context.IsOurs(owner);
        var leftover = owner.Length > 0 && !foreign ? null : await context.WhyNotAsync(IsUnused);
        if (leftover is not null)
        {
            throw context.Failure(
                HostStepMessages.HostInUse,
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
            await context.SayAsync(HostStepMessages.HostTakenOver(user, mark));
            await context.TakeOverAsync(TakeOver);
        }

        // The record needs them: it lists the host's packet rules, and travels as an archive.
        await InstallTools.EnsureAsync(context);

        // A second record would contain the panel's changes as the original state.
        var isRecorded = await context.Snapshot.ExistsAsync();
        if (isRecorded && await context.ReadAsync(HostSnapshot.State) == RecordState.Missing)
        {
            if (await HostSnapshot.OpenAsync(context) is { } record)
            {
                await context.ChangeAsync(HostSnapshot.Restore, input: record);
            }
            else
            {
                await context.SayAsync(HostStepMessages.RecordCreatedAgain);
                isRecorded = false;
            }
        }

        // Necessary even if the host is already this cluster's, because the fence raises the token that the host has seen.
        await context.ChangeAsync(Claim);
        if (!isRecorded)
        {
            await HostSnapshot.SaveAsync(context);
        }

        // The keys are ready when the host has received the package.
        if (context.IsJoining(context.Target))
        {
            MasterFiles.PrepareKeys(context.Spec, context.Target.Role, context.Keys);
        }
    }
}
