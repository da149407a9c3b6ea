using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Joins another master. In the meantime, the API server's name resolves to a healthy master on this host, and afterwards to itself. An
/// incomplete join is recognized and undone: the etcd member through a healthy one, if the quorum allows it, then the Node and the files.
/// </summary>
/// <param name="part">How much of the join it does.</param>
/// <param name="savesEtcd">False if the cluster is too new to have data of its owner.</param>
internal sealed class JoinControlPlane(JoinPart part, bool savesEtcd) : IStep
{
    private static readonly ReadCommand<JoinState> State = new("state", HostAnswer.Word<JoinState>);
    private static readonly ReadCommand ReadPki = new("pki");
    private static readonly CheckCommand RestoreIsIncomplete = new("begins-anew", expected: "yes");
    private static readonly ChangeCommand RestoreQuorum = new("begin-anew");
    private static readonly ChangeCommand PointToOtherMaster = new("point-elsewhere");
    private static readonly ChangeCommand PointToItself = new("final-line");

    public JoinControlPlane()
        : this(JoinPart.Whole, savesEtcd: true) { }

    public string Key => "join-control-plane";

    public Message Title => part.Title;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.JoinMasters;

    public StageEffect Effect => part == JoinPart.UntilVote ? StageEffect.None : StageEffect.MakesNode;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            State.Plan(NodeStepMessages.CheckJoinOfMaster, ShellScript.Text("master-join-state", ("AFTER_VOTE", part.StateAfterVote))),
            .. JoinCommands.PlanToken(input.Spec),
            ReadPki
                .Plan(NodeStepMessages.ReadKeysForMaster, $"tar -C /etc/kubernetes/pki -cf - {string.Join(' ', JoinMaterial.PkiFiles)}")
                .OnAnyMaster(),
            .. JoinKeys.Plan(input.Spec, target),
            EtcdCommands.PlanMembers.OnAnyMaster(),
            .. savesEtcd
                ? [EtcdCommands.PlanSnapshot(NodeStepMessages.SaveEtcdSnapshot, "before-join").OnAnyMaster()]
                : Array.Empty<PlannedCommand>(),
            EtcdCommands.PlanRemoval(NodeStepMessages.RemoveIncompleteEtcdMember),
            RestoreIsIncomplete.Plan(NodeStepMessages.CheckEtcdRestore, EtcdRestore.IsUnfinished).OnAnyMaster(),
            RestoreQuorum.Plan(NodeStepMessages.RestoreEtcdQuorum, EtcdRestore.Script, minutes: EtcdRestore.Minutes).OnAnyMaster(),
            .. JoinCommands.PlanUndo(input.Spec, target),
            PointToOtherMaster.Plan(
                NodeStepMessages.ResolveToHealthyMaster(input.Spec.ApiServerName),
                ShellScript.Text(
                    "point-to-other-master",
                    ("WRITE_LINES", HostsFile.Write(ConfigureApiServerName.Lines(input.Spec, target, "$address")))
                ),
                input: NodeStepMessages.AddressOfHealthyMaster
            ),
            .. MasterFiles.AreMadeByThePanel(input.Spec.Version)
                ? [MasterFiles.PlanSans, MasterFiles.PlanWrite(NodeStepMessages.WriteKeysAndCertificates)]
                : new[] { MasterFiles.PlanWrite(NodeStepMessages.WriteKeys) },
            JoinCommands.Join.Plan(part.Sentence, part.Script(input.Spec, target), minutes: 15, input: NodeStepMessages.TokenAndCa),
            PointToItself.Plan(
                NodeStepMessages.ResolveToOwnAddress(input.Spec.ApiServerName),
                HostsFile.Write(ConfigureApiServerName.FinalLines(input.Spec, target))
                    + "\n"
                    + HostsFile.InPods(target.Address, input.Spec.ApiServerName)
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        try
        {
            await JoinCommands.TwiceAsync(context, () => JoinAsync(context));
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent && e.CommandKey == JoinCommands.Join.Key)
        {
            // The cluster must not stay unavailable until somebody retries. The host keeps the join's files, which show why it failed.
            await FailedKubeadm.TryUndoAsync(context, () => RegainQuorumAsync(context));
            throw;
        }

        await EtcdCommands.HealthyAsync(context);
        await context.ChangeAsync(PointToItself);
    }

    public async Task AfterStopAsync(StepContext context)
    {
        try
        {
            await RegainQuorumAsync(context);
        }
        catch (HostException)
        {
            await FailedKubeadm.TryUndoAsync(context, () => context.ChangeAsync(PointToItself));
            throw;
        }

        await context.ChangeAsync(PointToItself);
    }

    private static async Task JoinAsync(StepContext context)
    {
        var state = await context.ReadAsync(State);
        if (state == JoinState.Partial || (state is JoinState.Joined or JoinState.Voting && await IsNoMemberAsync(context)))
        {
            await context.SayAsync(NodeStepMessages.IncompleteJoinFound);
            await UndoAsync(context);
            state = await context.ReadAsync(State);
        }

        if (state == JoinState.Joined)
        {
            return;
        }

        if (state is not (JoinState.Absent or JoinState.Voting))
        {
            throw context.Failure(NodeStepMessages.IncompleteJoinRemains, NodeStepMessages.FilesOfJoinRemain);
        }

        var master = await context.HealthyControlPlaneAsync();
        await context.SayAsync(NodeStepMessages.JoiningThrough(master));
        await (state == JoinState.Voting ? PointToAsync(context, master) : PrepareAsync(context, master));
        var material = await JoinCommands.MaterialAsync(context, master);
        await RejectedConfiguration.UndoIfRejectedAsync(context, context.RunInBackgroundAsync(JoinCommands.Join, material), () =>
            UndoAsync(context)
        );
    }

    private static Task PointToAsync(StepContext context, ClusterMember master) =>
        context.ChangeAsync(PointToOtherMaster, input: Encoding.ASCII.GetBytes(master.Address + "\n"));

    private static async Task PrepareAsync(StepContext context, ClusterMember master)
    {
        await context.UntilAsync(
            new Wait(NodeStepMessages.EtcdHealthBeforeJoin, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async () => EtcdQuorum.WhyNotAdd(await EtcdCommands.ReadAsync(context, master))
        );
        await JoinKeys.CheckAsync(context, master);
        if (context.HasCommand(EtcdCommands.SaveSnapshot))
        {
            await context.ChangeAsync(EtcdCommands.SaveSnapshot, master);
        }

        await PointToAsync(context, master);
        var pki = await context.FetchAsync(ReadPki, master);
        await ClusterCa.CheckAsync(context, master, pki.RawOutput);
        var sans = MasterFiles.AreMadeByThePanel(context.Spec.Version)
            ? MasterFiles.ReadSans(master, (await context.FetchAsync(MasterFiles.ListSans, master)).Output)
            : [];
        var adminGroup = await context.Kubeconfig.FindGroupAsync();
        var files = HostAnswer.Read(master.HostName, "/etc/kubernetes/pki", () =>
            MasterFiles.ForJoining(
                context.Spec,
                context.Target,
                pki.RawOutput,
                sans,
                KubeletFiles.ForJoin(context),
                context.Time.GetUtcNow(),
                context.Keys,
                adminGroup
            )
        );
        await context.ChangeAsync(MasterFiles.Write, input: files);
    }

    // True if etcd was restored without this master, or its member was removed. The master must then join again.
    private static async Task<bool> IsNoMemberAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        return EtcdMemberList.Of(await EtcdCommands.ReadAsync(context, master), context.Target) is null;
    }

    private static async Task UndoAsync(StepContext context)
    {
        await RegainQuorumAsync(context);
        var master = await context.HealthyControlPlaneAsync();
        // The outage that has interrupted the join may have restarted another master too.
        await context.UntilAsync(
            new Wait(NodeStepMessages.EtcdHealthBeforeUndo, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            () => TryRemoveMemberAsync(context, master)
        );
        await JoinCommands.UndoAsync(context, master);
    }

    // Returns why the target's member must stay for now, or null if it is gone.
    private static async Task<Message?> TryRemoveMemberAsync(StepContext context, ClusterMember master)
    {
        var members = await EtcdCommands.ReadAsync(context, master);
        if (EtcdMemberList.Of(members, context.Target) is not { } own)
        {
            return null;
        }

        if (EtcdQuorum.WhyNotRemove(members, own) is { } why)
        {
            return why;
        }

        try
        {
            await context.ChangeAsync(EtcdCommands.RemoveMember, master, Encoding.ASCII.GetBytes(own.Id + "\n"));
            return null;
        }
        catch (CommandFailedException e) when (e.LastLines.Any(l => l.Contains("etcdserver: unhealthy cluster", StringComparison.Ordinal)))
        {
            // etcd counts a member that has returned only after it has been connected for five seconds.
            return e.Reason;
        }
    }

    // The second master's etcd member was added, but its host was lost before it started. Without a quorum the API server is unavailable
    // and cannot remove the member.
    private static async Task RegainQuorumAsync(StepContext context)
    {
        foreach (var master in context.Masters.Where(m => m.HostId != context.Target.HostId))
        {
            // An incomplete restore must be completed first, because etcd may not run at all.
            if (await HasIncompleteRestoreAsync(context, master))
            {
                await context.SayAsync(NodeStepMessages.IncompleteEtcdRestoreFound(master));
                await RestoreAsync(context, master);
                return;
            }

            if (await EtcdCommands.TryReadAsync(context, master) is not { } members)
            {
                continue;
            }

            if (EtcdQuorum.IsLostTo(members, EtcdMemberList.Of(members, master), EtcdMemberList.Of(members, context.Target)))
            {
                await context.SayAsync(NodeStepMessages.EtcdQuorumLost(master, context.Target));
                await RestoreAsync(context, master);
            }

            return;
        }
    }

    private static async Task RestoreAsync(StepContext context, ClusterMember master)
    {
        await context.ChangeAsync(RestoreQuorum, master);
        await context.UntilAsync(RestoreEtcd.ForTheApi, ApiReady.Check, master);
    }

    private static async Task<bool> HasIncompleteRestoreAsync(StepContext context, ClusterMember master)
    {
        try
        {
            return await context.HoldsAsync(RestoreIsIncomplete, master);
        }
        catch (HostException)
        {
            // The master is unreachable. Another one may have the restore.
            return false;
        }
    }
}
