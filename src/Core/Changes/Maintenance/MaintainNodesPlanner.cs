using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Plans the maintenance of nodes. Each node checks the cluster again before it is cordoned, but a wave that could never start must not be
/// planned.
/// </summary>
internal sealed class MaintainNodesPlanner(RunningCluster running, HostsHealthService health)
    : ChangePlanner<MaintainNodes>(DeploymentKind.MaintainNodes, "nodes.maintain")
{
    // The command's script, and what carries it to the host, end at lines with these beginnings.
    private static readonly string[] Reserved = ["CLUSTERPANEL_", "clusterpanel-begin", "clusterpanel-end"];

    public override Message? WhatToConfirm(ClusterChange change) =>
        change is MaintainNodes { Work.Command: not null } ? ChangesMessages.RunningCommand : null;

    public override string? AuditedCommand(ClusterChange change) =>
        change is MaintainNodes { Work.Command: { } command } ? Redactor.OfShapes.Clean(command.Text) : null;

    protected override void Validate(Cluster cluster, MaintainNodes change)
    {
        cluster.ThrowUnlessReady();
        InvalidInputException.ThrowIfAny([.. Check(cluster, change)]);
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, MaintainNodes change, CancellationToken cancellationToken)
    {
        var spec = await running.ReadSpecAsync(cluster, cancellationToken);
        var nodes = spec.Members.Where(m => change.HostIds.Contains(m.HostId)).ToList();
        await CheckReachableAsync(nodes, cancellationToken);
        await CheckQuorumAsync(spec, nodes, change.Work, cancellationToken);
        var state = await running.ReadStateAsync(cluster, cancellationToken);
        var wave = WorkerWaves.Plan(nodes, state.Nodes, change.WorkersAtOnce, change.MaxUnavailable, change.Work.OnlyDrains);

        // The pods of a single node have no other place. They would also be missing when it is verified.
        var work = spec.Members.Count == 1 && !change.Work.OnlyDrains ? change.Work with { Drain = null } : change.Work;
        return MaintainNodesPlan.Build(new PlanInput(cluster.Id, spec, null), WorkerWaves.Order(nodes, state.Nodes), work, wave) with
        {
            Warning = Warning(spec, nodes, work),
        };
    }

    private static IEnumerable<FieldError> Check(Cluster cluster, MaintainNodes change)
    {
        var members = cluster.Spec.Members.Count(m => change.HostIds.Contains(m.HostId));
        if (members == 0 || members != change.HostIds.Distinct().Count())
        {
            yield return new("hosts", ChangesMessages.NodesNotOfReadyCluster(cluster));
        }

        if (change.Work is { Drain: null, OnlyDrains: true })
        {
            yield return new("drain", ChangesMessages.NothingToMaintain);
        }

        var errors = new List<FieldError>();
        WorkerWaves.Check(change.WorkersAtOnce, MaintainNodes.MaxWorkersAtOnce, change.MaxUnavailable, errors);
        LeavingMembers.CheckDrain(change.Work.Drain ?? new DrainOptions(), errors);
        foreach (var error in errors)
        {
            yield return error;
        }

        if (change.Work.Command is not { } command)
        {
            yield break;
        }

        if (command.Minutes is < 1 or > CommandOptions.MaxMinutes)
        {
            yield return new("commandMinutes", ChangesMessages.CommandTimeoutInvalid(CommandOptions.MaxMinutes));
        }

        var lines = command.Text.Split('\n');
        if (
            string.IsNullOrWhiteSpace(command.Text)
            || command.Text.Length > CommandOptions.MaxCharacters
            || lines.Any(l => !InputText.IsPlain(l.Replace("\t", "", StringComparison.Ordinal)))
        )
        {
            yield return new("command", ChangesMessages.CommandInvalid(CommandOptions.MaxCharacters));
        }
        else if (Array.Find(Reserved, r => lines.Any(l => l.StartsWith(r, StringComparison.Ordinal))) is { } reserved)
        {
            yield return new("command", ChangesMessages.CommandLineReserved(reserved));
        }
    }

    private async Task CheckReachableAsync(List<ClusterMember> nodes, CancellationToken cancellationToken) =>
        InvalidInputException.ThrowIfAny([
            .. (await health.ReachAsync(nodes, cancellationToken))
                .Where(r => r.Why is not null)
                .Select(r => new FieldError("hosts", ChangesMessages.HostNotMaintainable(r.Member, r.Why!))),
        ]);

    private async Task CheckQuorumAsync(
        ClusterSpec spec,
        List<ClusterMember> nodes,
        MaintenanceWork work,
        CancellationToken cancellationToken
    )
    {
        var masters = nodes.Where(m => m.Role == NodeRole.ControlPlane).ToList();
        if (masters.Count == 0 || work.OnlyDrains)
        {
            return;
        }

        var etcd = await health.ReadEtcdAsync(spec, cancellationToken);
        InvalidInputException.ThrowIfAny([
            .. masters
                .Select(m => (Master: m, Why: EtcdQuorum.WhyNotRestart(etcd, EtcdMemberList.Of(etcd, m))))
                .Where(m => m.Why is not null)
                .Select(m => new FieldError("hosts", ChangesMessages.MasterNotMaintainable(m.Master, m.Why!))),
        ]);
    }

    private static Message? Warning(ClusterSpec spec, List<ClusterMember> nodes, MaintenanceWork work)
    {
        var interrupts = !work.OnlyDrains && nodes.Any(m => m.Role == NodeRole.ControlPlane) && spec.ControlPlane.Count() < 3;
        List<Message> warnings = [];
        if (interrupts)
        {
            warnings.Add(ChangesMessages.ApiInterrupted);
        }

        if (work is { Drain: null, Restart: not null })
        {
            warnings.Add(ChangesMessages.PodsStopWithHosts);
        }

        return warnings.Count == 0 ? null : Message.Join(" ", warnings);
    }
}
