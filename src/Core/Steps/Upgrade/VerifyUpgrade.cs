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
internal sealed class VerifyUpgrade : IStep
{
    private static readonly ChangeCommand Refresh = new("refresh");
    private static readonly ReadCommand ReadEtcd = new("etcd");
    private static readonly CheckCommand AddOnsAreNew = new("add-ons", expected: "");
    private static readonly CheckCommand ExecWorks = new("exec");

    // The interval of the pods' probes.
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(10);

    public string Key => "verify-upgrade";

    public Message Title => UpgradeStepMessages.VerifyUpgradeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Verify;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            NodeVersions.Plan,
            ControlPlanePods.Plan(target),
            Refresh.Plan(UpgradeStepMessages.RefreshPodStatus, KubeadmText.NodeScript("refresh-pod-status", target)),
            ReadEtcd.Plan(UpgradeStepMessages.ReadEtcdVersions, EtcdHealthScript.Text),
            AddOnsAreNew.Plan(
                UpgradeStepMessages.CheckAddOns,
                ShellScript.Text("old-add-ons", ("KUBECTL", KubeadmText.Kubectl), ("VERSION", input.Spec.Version))
            ),
            ExecWorks.Plan(UpgradeStepMessages.RunInPod, KubeadmText.NodeScript("run-in-pod", target)),
        ];

    public async Task RunAsync(StepContext context)
    {
        var version = context.Spec.Version;
        var nextRefresh = context.Time.GetUtcNow();
        await context.UntilAsync(
            new Wait(UpgradeStepMessages.UpgradeToBeComplete(version), TimeSpan.FromMinutes(5), UpgradeStepMessages.PodsStartSlowly),
            async () => await WhyNodesDifferAsync(context) ?? await RefreshIfPodsDifferAsync() ?? await WhyEtcdDiffersAsync(context)
        );
        await context.UntilAsync(
            new Wait(UpgradeStepMessages.ExecToWork, TimeSpan.FromMinutes(2), UpgradeStepMessages.PodsStartSlowly),
            async () => await context.WhyNotAsync(ExecWorks) is { } error ? UpgradeStepMessages.ExecFails(context.Target, error) : null
        );
        if (!context.Spec.WithoutKubeProxy && await context.WhyNotAsync(AddOnsAreNew) is { } image)
        {
            throw context.Failure(UpgradeStepMessages.CheckAddOns, UpgradeStepMessages.AddOnsOld(image, version));
        }

        await context.SayAsync(UpgradeStepMessages.UpgradeComplete(version, context.Members.Count()));

        async Task<Message?> RefreshIfPodsDifferAsync()
        {
            var why = await WhyPodsDifferAsync(context);
            if (why is not null && context.Time.GetUtcNow() >= nextRefresh)
            {
                nextRefresh = context.Time.GetUtcNow() + RefreshInterval;
                await context.ChangeAsync(Refresh);
            }

            return why;
        }
    }

    private static async Task<Message?> WhyNodesDifferAsync(StepContext context)
    {
        var result = await context.TryReadAsync(NodeVersions.List);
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

    private static async Task<Message?> WhyPodsDifferAsync(StepContext context)
    {
        var result = await context.TryReadAsync(ControlPlanePods.List);
        return result.Succeeded
            ? ControlPlanePods.Parse(context.Target.HostName, result).FirstOrDefault(p => !p.Runs(context.Spec.Version))?.Describe()
            : result.LastLine;
    }

    private static async Task<Message?> WhyEtcdDiffersAsync(StepContext context)
    {
        var result = await context.TryReadAsync(ReadEtcd);
        if (!result.Succeeded)
        {
            return result.LastLine;
        }

        var members = HostAnswer.Read(context.Target.HostName, EtcdStepMessages.MemberList, result.Output, EtcdHealthScript.Parse);
        var found = EtcdChecks.CheckMembers(context.Spec, members);
        return found.Blocks ? Message.Join(", ", found.Items)
            : members.Select(m => m.Version).Distinct().Count() > 1
                ? UpgradeStepMessages.EtcdVersionsDiffer(members.Select(m => $"{m.Member.Name} {m.Version}"))
            : null;
    }
}
