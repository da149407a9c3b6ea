using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// An idempotent unit of work on one host: check, change what is missing, verify. A step keeps no state between hosts or attempts, because
/// only the host knows its current state.
/// </summary>
public interface IStep
{
    /// <summary>Name of the step in stored plans. It must never change after a release.</summary>
    string Key { get; }

    /// <summary>What the step does, for users.</summary>
    Message Title { get; }

    /// <summary>How the step affects the host's membership.</summary>
    StageEffect Effect => StageEffect.None;

    /// <summary>True if it can restart its host, or its runtime, kubelet, API server or etcd. The health then raises no alarm.</summary>
    bool Restarts => false;

    /// <summary>The phase that the step begins on the page of a deployment, or null if it continues the one before it.</summary>
    StepPhase? PhaseIn(DeploymentKind kind) => null;

    /// <summary>What the step means for the record of the cluster.</summary>
    StepImpact Impact => StepImpact.Changes;

    /// <summary>
    /// Key of a check that this step relies on, or null. Hosts can change during a failure, stop or pause, so the host's last stage with
    /// that check then runs again first.
    /// </summary>
    string? ReliesOn => null;

    /// <summary>
    /// Computes the commands for one host without connecting to it. The plan shows them, and <see cref="RunAsync"/> can run no others.
    /// </summary>
    IReadOnlyList<PlannedCommand> Commands(PlanInput input, Clusters.ClusterMember target);

    /// <summary>Brings the host to the step's postcondition. Returns only after the step has observed it.</summary>
    /// <exception cref="Hosts.HostException">The step failed. The exception's kind decides what happens next.</exception>
    Task RunAsync(StepContext context);

    /// <summary>
    /// Called after a user has stopped the step's commands on the host. Restores what must not stay incomplete until the deployment
    /// resumes. Most steps need nothing.
    /// </summary>
    Task AfterStopAsync(StepContext context) => Task.CompletedTask;
}
