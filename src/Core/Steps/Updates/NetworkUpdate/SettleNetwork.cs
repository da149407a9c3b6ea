using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Ends an update of the pod network with all pods in one version, unless it has already ended. The plan has both directions in a row, so
/// the second one acts only if a failure or a stop has skipped the first.
/// </summary>
/// <param name="goesBack">True for the previous version.</param>
internal sealed class SettleNetwork(bool goesBack) : IStep<NetworkScripts>
{
    private static readonly CheckCommand HasEnded = new("mark", expected: "");
    private static readonly ChangeCommand Change = new("change");
    private static readonly ReadCommand IsRolledOut = new("rollout");
    private static readonly ChangeCommand Settle = new("settle");

    public string Key => goesBack ? "roll-back-network" : "finish-network-update";

    public Message Title => goesBack ? NetworkUpdateMessages.GoBackTitle : NetworkUpdateMessages.FinishTitle;

    public NetworkScripts DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, NetworkScripts arguments)
    {
        var (kubectl, annotation) = (("KUBECTL", KubeadmText.Kubectl), NetworkUpdate.Mark.Replace(".", @"\.", StringComparison.Ordinal));
        var mark = $"{KubeadmText.Kubectl} get {arguments.DaemonSet} -o 'jsonpath={{.metadata.annotations.{annotation}}}'";
        PlannedCommand[] commands =
        [
            ApiReady.Plan(input.Spec),
            HasEnded.Plan(NetworkUpdateMessages.CheckMark, mark),
            Change.Plan(goesBack ? NetworkUpdateMessages.GoBack : NetworkUpdateMessages.Roll, Script(arguments.Change), minutes: 5),
            IsRolledOut.Plan(
                NetworkUpdateMessages.CheckRollout,
                ShellScript.Text("network-rollout-state", kubectl, ("DAEMON_SET", arguments.DaemonSet))
            ),
            Settle.Plan(NetworkUpdateMessages.Settle, Script(arguments.Settle), minutes: 5),
        ];
        return [.. commands.Select(c => c.OnAnyMaster())];

        string Script(string text) => ShellScript.Text("patch-network-objects", kubectl, ("COMMANDS", text));
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await context.HoldsAsync(HasEnded, master))
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        await context.ChangeAsync(Change, master);
        var limit = TimeSpan.FromMinutes(5 + (2 * context.Spec.Members.Count));
        await context.UntilAsync(new Wait(NetworkUpdateMessages.AllPods, limit, NetworkUpdateMessages.SeeLogs), IsRolledOut, master);
        await context.ChangeAsync(Settle, master);
        if (goesBack)
        {
            await context.SayAsync(NetworkUpdateMessages.WentBack);
        }
    }
}
