using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Verifies an upgrade through each master's own API server: all nodes and the master's static pods run the new version, all etcd members
/// have the same one, and commands can run in pods. <see cref="VerifyNode"/> verifies the rest.
/// </summary>
public sealed class VerifyUpgrade : IStep
{
    private const string NodesKey = "nodes",
        PodsKey = "pods",
        EtcdKey = "etcd",
        AddOnsKey = "add-ons",
        ExecKey = "exec",
        RefreshKey = "refresh";

    // That of the pods' probes.
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(10);

    /// <inheritdoc/>
    public string Key => "verify-upgrade";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.VerifyUpgradeTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            NodeVersions.Command(NodesKey),
            ControlPlanePods.Command(PodsKey, target),
            PlannedCommand.Change(
                RefreshKey,
                UpgradeStepMessages.RefreshPodStatus,
                ShellScript.Text("refresh-pod-status", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName))
            ),
            PlannedCommand.Read(EtcdKey, UpgradeStepMessages.ReadEtcdVersions, EtcdHealthScript.Text),
            PlannedCommand.Read(
                AddOnsKey,
                UpgradeStepMessages.CheckAddOns,
                ShellScript.Text("old-add-ons", ("KUBECTL", KubeadmText.Kubectl), ("VERSION", input.Spec.Version))
            ),
            PlannedCommand.Read(
                ExecKey,
                UpgradeStepMessages.RunInPod,
                ShellScript.Text("run-in-pod", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName))
            ),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var version = context.Spec.Version;
        var nextRefresh = context.Time.GetUtcNow();
        await context.UntilAsync(
            new Wait(UpgradeStepMessages.UpgradeToBeComplete(version), TimeSpan.FromMinutes(5), UpgradeStepMessages.PodsStartSlowly),
            async token =>
                await WhyNodesDifferAsync(context, token)
                ?? await RefreshIfPodsDifferAsync(token)
                ?? await WhyEtcdDiffersAsync(context, token),
            cancellationToken
        );
        await context.UntilAsync(
            new Wait(UpgradeStepMessages.ExecToWork, TimeSpan.FromMinutes(2), UpgradeStepMessages.PodsStartSlowly),
            async token =>
                await context.ReadAsync(ExecKey, token) is var result && result == "right"
                    ? null
                    : UpgradeStepMessages.ExecFails(context.Target, result),
            cancellationToken
        );
        if (await context.ReadAsync(AddOnsKey, cancellationToken) is { Length: > 0 } image)
        {
            throw new CommandFailedException(
                context.Target.HostName,
                UpgradeStepMessages.CheckAddOns,
                1,
                UpgradeStepMessages.AddOnsOld(image, version)
            );
        }

        await context.SayAsync(UpgradeStepMessages.UpgradeComplete(version, context.Members.Count()), cancellationToken);

        async Task<string?> RefreshIfPodsDifferAsync(CancellationToken token)
        {
            var why = await WhyPodsDifferAsync(context, token);
            if (why is not null && context.Time.GetUtcNow() >= nextRefresh)
            {
                nextRefresh = context.Time.GetUtcNow() + RefreshInterval;
                await context.ChangeAsync(RefreshKey, token);
            }

            return why;
        }
    }

    private static async Task<Message?> WhyNodesDifferAsync(StepContext context, CancellationToken cancellationToken)
    {
        var result = await context.TryReadAsync(NodesKey, cancellationToken);
        if (!result.Succeeded)
        {
            return result.LastLine;
        }

        var current = NodeVersions.Parse(context.Target.HostName, result);
        List<string> others =
        [
            .. context
                .Members.Where(m => !current.Any(n => n.Name == m.NodeName && n.Ready && n.Version == context.Spec.Version))
                .Select(m => m.NodeName),
        ];
        return others.Count == 0 ? null : UpgradeStepMessages.NodesDiffer(others);
    }

    private static async Task<string?> WhyPodsDifferAsync(StepContext context, CancellationToken cancellationToken)
    {
        var result = await context.TryReadAsync(PodsKey, cancellationToken);
        return result.Succeeded
            ? ControlPlanePods.Parse(context.Target.HostName, result).FirstOrDefault(p => !p.Runs(context.Spec.Version))?.ToString()
            : result.LastLine;
    }

    private static async Task<Message?> WhyEtcdDiffersAsync(StepContext context, CancellationToken cancellationToken)
    {
        var result = await context.TryReadAsync(EtcdKey, cancellationToken);
        if (!result.Succeeded)
        {
            return result.LastLine;
        }

        var members = HostAnswer.Read(context.Target.HostName, EtcdStepMessages.MemberList, result.Output, EtcdHealthScript.Parse);
        var found = EtcdChecks.OfMembers(context.Spec, members);
        return found.Blocks ? Message.Join(", ", found.Items)
            : members.Select(m => m.Version).Distinct().Count() > 1
                ? UpgradeStepMessages.EtcdVersionsDiffer(members.Select(m => $"{m.Member.Name} {m.Version}"))
            : null;
    }
}
