using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Common parts of plans.</summary>
internal static class PlanStages
{
    /// <summary>Width of stages that run commands.</summary>
    public const int Wide = 50;

    /// <summary>Width of stages that transfer files.</summary>
    public const int Transfers = 5;

    /// <summary>Width of stages that change masters one at a time, because etcd accepts only one new member at a time.</summary>
    public const int OneByOne = 1;

    /// <summary>Key of the stage after which load balancers use all masters again, in plans that have one such stage.</summary>
    public const string ListsWithAll = "lists-with-all";

    /// <summary>Groups stages, so that hosts go through them without waiting for each other.</summary>
    public static IEnumerable<Stage> Together(params Stage?[] stages) =>
        stages.OfType<Stage>().Select((stage, index) => stage with { WithPrevious = index > 0 });

    /// <summary>
    /// The same stages, but the deployment can pause before the first one until its maintenance window opens again. Nothing may be
    /// incomplete then.
    /// </summary>
    public static IEnumerable<Stage> AfterPause(IEnumerable<Stage> stages) =>
        stages.Select((stage, index) => index == 0 ? stage with { MayPause = true } : stage);

    /// <summary>The same stages, but only some workers are between the start of the first one and the end of the last one.</summary>
    public static IEnumerable<Stage> InWave(IEnumerable<Stage> stages, WorkerWave wave) =>
        stages.Select((stage, index) => index == 0 ? stage with { Wave = wave.AtOnce, MostFailed = wave.MostFailed } : stage);

    /// <summary>A stage that runs a step on hosts, or null if there are none.</summary>
    /// <param name="input">The input of the plan.</param>
    /// <param name="members">The hosts.</param>
    /// <param name="step">The step.</param>
    /// <param name="width">The maximum number of hosts at once.</param>
    /// <param name="key">Key of the stage, if the plan has several with this step.</param>
    public static Stage? On(PlanInput input, IReadOnlyList<ClusterMember> members, IStep step, int width, string? key = null) =>
        members.Count == 0 ? null : Of(step, width, key, members.Select(m => new StageHost(m, step.Commands(input, m))));

    /// <summary>A stage that runs a step with arguments, or null if there are no hosts.</summary>
    /// <param name="input">The input of the plan.</param>
    /// <param name="members">The hosts.</param>
    /// <param name="step">The step.</param>
    /// <param name="width">The maximum number of hosts at once.</param>
    /// <param name="key">Key of the stage, if the plan has several with this step.</param>
    /// <param name="arguments">The arguments, or null for the step's default.</param>
    public static Stage? On<T>(
        PlanInput input,
        IReadOnlyList<ClusterMember> members,
        IStep<T> step,
        int width,
        string? key = null,
        T? arguments = null
    )
        where T : class
    {
        if (members.Count == 0)
        {
            return null;
        }

        var given = arguments ?? step.DefaultArguments(input);
        return Of(step, width, key, members.Select(m => new StageHost(m, step.Commands(input, m, given)))) with
        {
            Arguments = JsonSerializer.SerializeToElement(given, JsonSerializerOptions.Web),
        };
    }

    private static Stage Of(IStep step, int width, string? key, IEnumerable<StageHost> hosts) =>
        new(key ?? step.Key, step.Key, step.Title, width, [.. hosts]) { Effect = step.Effect };

    /// <summary>The stages that prepare hosts before they join.</summary>
    public static IEnumerable<Stage> Prepare(PlanInput input, IReadOnlyList<ClusterMember> hosts) =>
        [
            .. Together(On(input, hosts, new ClaimHost(), Wide)),
            .. Together(
                On(input, hosts, new ConfigureKernel(), Wide),
                On(input, hosts, new DisableSwap(), Wide),
                On(input, hosts, new OpenFirewall(), Wide),
                On(input, hosts, new ConfigureApiServerName(), Wide),
                On(input, hosts, new SendPackage(), Transfers),
                On(input, hosts, new InstallContainerRuntime(), Wide),
                On(input, hosts, new InstallKubernetes(), Wide),
                On(input, hosts, new ImportImages(), Wide)
            ),
        ];

    /// <summary>
    /// Checks the settings that new nodes get: somebody can have edited the ConfigMaps, and flags can be older than the cluster's version.
    /// </summary>
    public static IEnumerable<Stage> CheckBeforeJoin(PlanInput input, IReadOnlyList<ClusterMember> nodes)
    {
        var affected = nodes.Where(n => n.Role == NodeRole.ControlPlane || input.Spec.KubeadmConfiguration is not null).ToList();
        return Together(On(input, affected, new CheckSettings(), Wide, arguments: SettingsCheck.Join));
    }

    /// <summary>Gives new nodes the labels and taints that users have chosen for them.</summary>
    public static Stage? Label(PlanInput input, IReadOnlyList<ClusterMember> nodes, string? key = null) =>
        On(input, [.. nodes.Where(n => n.Labels is not null)], new SetNodeLabels(), Wide, key);

    /// <summary>Lets new leaders start at once after the second master has joined. Null if the cluster already had two.</summary>
    /// <param name="input">The cluster with its new members.</param>
    /// <param name="joining">The masters that join, in order.</param>
    public static Stage? ReleaseLeases(PlanInput input, IReadOnlyList<ClusterMember> joining) =>
        input.Spec.ControlPlane.Count() - joining.Count == 1 && ReleaseExpiredLeases.IsNeeded(input.Spec.Version)
            ? On(input, [.. joining.Take(1)], new ReleaseExpiredLeases(), OneByOne)
            : null;

    /// <summary>Prevents etcd's restarts during alarms, if this version of Kubernetes causes them.</summary>
    public static IEnumerable<Stage> KeepEtcdRunning(PlanInput input, IReadOnlyList<ClusterMember> masters) =>
        Together(On(input, input.Spec.Version.Release.RestartsEtcdOnAlarm ? masters : [], new RelaxEtcdProbes(), OneByOne));

    /// <summary>
    /// Updates the load balancers of workers that stay. A worker that does not respond causes a warning, and is repaired when it returns.
    /// </summary>
    public static Stage? Lists(PlanInput input, IReadOnlyList<ClusterMember> workers, string key, Message title) =>
        On(input, workers, new InstallLoadBalancer(), Wide, key) is { } stage ? stage with { Title = title, Optional = true } : null;

    /// <summary>Lets the load balancers of all workers skip a master until a later stage.</summary>
    /// <param name="input">The cluster.</param>
    /// <param name="master">The master.</param>
    /// <param name="key">Key of the stage.</param>
    /// <param name="undoneBy">Key of the stage after which they use all masters again.</param>
    public static Stage? ListsWithout(PlanInput input, ClusterMember master, string key, string undoneBy)
    {
        var others = input.Spec with { Members = [.. input.Spec.Members.Except([master])] };
        return Lists(new PlanInput(input.ClusterId, others, null), [.. others.Workers], key, PlanMessages.UnlistMaster(master)) is { } stage
            ? stage with
            {
                UndoneBy = undoneBy,
            }
            : null;
    }
}
