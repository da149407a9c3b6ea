using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Joins another master. In the meantime, the API server's name resolves to a healthy master on this host, and afterwards to itself. An
/// incomplete join is recognized and undone: the etcd member through a healthy one, if the quorum allows it, then the Node and the files.
/// </summary>
public sealed class JoinControlPlane : IStep
{
    /// <inheritdoc/>
    public string Key => "join-control-plane";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.JoinControlPlaneTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.MakesNode;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read("state", NodeStepMessages.CheckJoinOfMaster, ShellScript.Text("master-join-state")),
            .. JoinCommands.OnControlPlane(input.Spec),
            PlannedCommand.Read(
                "pki",
                NodeStepMessages.ReadKeysForMaster,
                $"tar -C /etc/kubernetes/pki -cf - {string.Join(' ', JoinMaterial.PkiFiles)}"
            ) with
            {
                OnControlPlane = true,
            },
            EtcdCommands.Command with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change(
                "snapshot",
                NodeStepMessages.SaveEtcdSnapshot,
                $"{EtcdText.Function}\n{EtcdText.Snapshot("before-join")}"
            ) with
            {
                OnControlPlane = true,
                Timeout = EtcdCommands.SnapshotTime,
            },
            EtcdCommands.RemoveMember(NodeStepMessages.RemoveIncompleteEtcdMember),
            PlannedCommand.Read("begins-anew", NodeStepMessages.CheckEtcdRestore, EtcdRestore.IsUnfinished) with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change("begin-anew", NodeStepMessages.RestoreEtcdQuorum, EtcdRestore.Script) with
            {
                OnControlPlane = true,
                Timeout = TimeSpan.FromMinutes(EtcdRestore.Minutes),
            },
            .. JoinCommands.Undo(input.Spec, target),
            PlannedCommand.Change(
                "point-elsewhere",
                NodeStepMessages.ResolveToHealthyMaster(input.Spec.ApiServerName),
                ShellScript.Text(
                    "point-to-other-master",
                    ("WRITE_LINES", HostsFile.Write(ConfigureApiServerName.Lines(input.Spec, target, "$address")))
                )
            ) with
            {
                Input = NodeStepMessages.AddressOfHealthyMaster,
            },
            .. MasterFiles.AreMadeByThePanel(input.Spec.Version)
                ? [MasterFiles.Sans, MasterFiles.Write(NodeStepMessages.WriteKeysAndCertificates)]
                : new[] { MasterFiles.Write(NodeStepMessages.WriteKeys) },
            PlannedCommand.Background("join", NodeStepMessages.RunJoinOfMaster, JoinText(input.Spec, target), 15) with
            {
                Input = NodeStepMessages.TokenAndCaHash,
            },
            PlannedCommand.Change(
                "final-line",
                NodeStepMessages.ResolveToOwnAddress(input.Spec.ApiServerName),
                ShellScript.Text(
                    "point-to-itself",
                    ("WRITE_LINES", HostsFile.Write(ConfigureApiServerName.FinalLines(input.Spec, target))),
                    ("CHANGE_PODS", HostsFile.InPods(target.Address, input.Spec.ApiServerName))
                )
            ),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        await JoinCommands.TwiceAsync(context, token => JoinAsync(context, token), cancellationToken);
        await EtcdCommands.HealthyAsync(context, cancellationToken);
        await context.ChangeAsync("final-line", cancellationToken);
    }

    /// <inheritdoc/>
    public Task AfterStopAsync(StepContext context, CancellationToken cancellationToken) =>
        context.ChangeAsync("final-line", cancellationToken);

    private static async Task JoinAsync(StepContext context, CancellationToken cancellationToken)
    {
        var state = await context.ReadAsync("state", cancellationToken);
        if (state == "partial" || (state == "joined" && await IsNoMemberAsync(context, cancellationToken)))
        {
            await context.SayAsync(NodeStepMessages.IncompleteJoinFound, cancellationToken);
            await UndoAsync(context, cancellationToken);
            state = await context.ReadAsync("state", cancellationToken);
        }

        if (state == "joined")
        {
            return;
        }

        if (state != "absent")
        {
            throw new CommandFailedException(
                context.Target.HostName,
                NodeStepMessages.IncompleteJoinRemains,
                1,
                NodeStepMessages.FilesOfJoinRemain
            );
        }

        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        await context.SayAsync(NodeStepMessages.JoiningThrough(master), cancellationToken);
        await context.UntilAsync(
            new Wait(NodeStepMessages.EtcdHealthBeforeJoin, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async token => EtcdQuorum.WhyNotAdd(await EtcdCommands.ReadAsync(context, master, token)),
            cancellationToken
        );
        await context.ChangeAsync("snapshot", cancellationToken, master);
        await context.ChangeAsync("point-elsewhere", cancellationToken, input: Encoding.ASCII.GetBytes(master.Address + "\n"));
        var pki = await context.FetchAsync("pki", cancellationToken, master);
        await ClusterCa.CheckAsync(context, master, pki.RawOutput, cancellationToken);
        var sans = MasterFiles.AreMadeByThePanel(context.Spec.Version)
            ? MasterFiles.ReadSans(master, (await context.FetchAsync(MasterFiles.SansKey, cancellationToken, master)).Output)
            : [];
        var files = HostAnswer.Read(master.HostName, "/etc/kubernetes/pki", () =>
            MasterFiles.ForJoining(
                context.Spec,
                context.Target,
                pki.RawOutput,
                sans,
                KubeletFiles.ForJoin(context),
                context.Time.GetUtcNow(),
                context.Keys
            )
        );
        await context.ChangeAsync(MasterFiles.WriteKey, cancellationToken, input: files);
        var material = await JoinCommands.MaterialAsync(context, master, cancellationToken);
        await RejectedConfiguration.UndoIfRejectedAsync(
            context,
            context.RunInBackgroundAsync("join", cancellationToken, material),
            () => UndoAsync(context, cancellationToken),
            cancellationToken
        );
    }

    // True if etcd was restored without this master, or its member was removed. The master must then join again.
    private static async Task<bool> IsNoMemberAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        return EtcdMemberList.Of(await EtcdCommands.ReadAsync(context, master, cancellationToken), context.Target) is null;
    }

    private static async Task UndoAsync(StepContext context, CancellationToken cancellationToken)
    {
        await RegainQuorumAsync(context, cancellationToken);
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        var members = await EtcdCommands.ReadAsync(context, master, cancellationToken);
        if (EtcdMemberList.Of(members, context.Target) is { } own)
        {
            if (EtcdQuorum.WhyNotRemove(members, own) is { } why)
            {
                throw new CommandFailedException(context.Target.HostName, NodeStepMessages.EtcdMemberNotRemovable, 1, why);
            }

            await context.ChangeAsync(EtcdCommands.RemoveKey, cancellationToken, master, Encoding.ASCII.GetBytes(own.Id + "\n"));
        }

        await JoinCommands.UndoAsync(context, master, cancellationToken);
    }

    // The second master's etcd member was added, but its host was lost before it started. Without a quorum the API server is unavailable
    // and cannot remove the member.
    private static async Task RegainQuorumAsync(StepContext context, CancellationToken cancellationToken)
    {
        foreach (var master in context.Spec.ControlPlane.Where(m => m.HostId != context.Target.HostId))
        {
            // An incomplete restore must be completed first, because etcd may not run at all.
            if (await HasIncompleteRestoreAsync(context, master, cancellationToken))
            {
                await context.SayAsync(NodeStepMessages.IncompleteEtcdRestoreFound(master), cancellationToken);
                await RestoreAsync(context, master, cancellationToken);
                return;
            }

            if (await EtcdCommands.TryReadAsync(context, master, cancellationToken) is not { } members)
            {
                continue;
            }

            if (EtcdQuorum.IsLostTo(members, EtcdMemberList.Of(members, master), EtcdMemberList.Of(members, context.Target)))
            {
                await context.SayAsync(NodeStepMessages.EtcdQuorumLost(master, context.Target), cancellationToken);
                await RestoreAsync(context, master, cancellationToken);
            }

            return;
        }
    }

    private static async Task RestoreAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        await context.ChangeAsync("begin-anew", cancellationToken, master);
        await context.UntilAsync(RestoreEtcd.ForTheApi, ApiReady.Key, cancellationToken, master);
    }

    private static async Task<bool> HasIncompleteRestoreAsync(
        StepContext context,
        ClusterMember master,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await context.ReadAsync("begins-anew", cancellationToken, master) == "yes";
        }
        catch (HostException)
        {
            // The master is unreachable. Another one may have the restore.
            return false;
        }
    }

    private static string JoinText(ClusterSpec spec, ClusterMember target) =>
        ShellScript.Text(
            "join-master",
            ("WRITE_PATCH", EtcdPatch.Write(spec)),
            ("WATCH_ETCD", EtcdText.Watch(target.NodeName)),
            ("KUBEADM", ShellScript.Text("kubeadm-join")),
            ("PATCH_ARGUMENT", EtcdPatch.Argument(spec)),
            ("CONFIGURATION", JoinConfiguration.Text(spec, target))
        );
}
