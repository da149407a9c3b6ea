namespace ClusterPanel.Core.Engine;

/// <summary>
/// Finds the steps of stored plans by their keys. Databases and API clients hold the keys. A key therefore stays when the class or the
/// title of its step changes: <c>swap-off</c> is now "Disable swap".
/// </summary>
/// <param name="convert">Converts a plan of an earlier format for these steps.</param>
public sealed class StepCatalog(IEnumerable<IStep> steps, Func<Plan, Plan>? convert = null)
{
    private readonly Dictionary<string, IStep> _steps = steps.ToDictionary(s => s.Key);

    /// <summary>The keys of all steps.</summary>
    public IEnumerable<string> Keys => _steps.Keys;

    /// <summary>The step with this key.</summary>
    /// <exception cref="InvalidOperationException">This version of the panel does not know the step.</exception>
    public IStep Find(string key) =>
        _steps.TryGetValue(key, out var step) ? step : throw new PlanNotRunnableException(EngineMessages.StepUnknown(key));

    /// <summary>How the step with this key affects the membership of hosts. None if this version of the panel does not know it.</summary>
    public StageEffect EffectOf(string key) => _steps.GetValueOrDefault(key)?.Effect ?? StageEffect.None;

    /// <summary>The <see cref="IStep.Impact"/> of a stage's step, also if this version of the panel does not know it.</summary>
    public StepImpact ImpactOf(Stage stage) => _steps.GetValueOrDefault(stage.Step)?.Impact ?? StepImpact.Changes;

    /// <summary>The <see cref="IStep.PhaseIn"/> of a stage's step. Null if this version of the panel does not know it.</summary>
    public StepPhase? PhaseOf(Stage stage, DeploymentKind kind) => _steps.GetValueOrDefault(stage.Step)?.PhaseIn(kind);

    /// <summary>True if the step with this key <see cref="IStep.Restarts"/> something.</summary>
    public bool Restarts(string key) => _steps.GetValueOrDefault(key)?.Restarts == true;

    /// <summary>The <see cref="IStep.ReliesOn"/> of the step with this key. Null if this version of the panel does not know it.</summary>
    public string? CheckOf(string key) => _steps.GetValueOrDefault(key)?.ReliesOn;

    /// <summary>A stored plan in the format that the steps run.</summary>
    /// <exception cref="InvalidOperationException">A later version of the panel has stored it.</exception>
    public Plan Runnable(Plan stored) =>
        stored.Format > Plan.CurrentFormat ? throw new PlanNotRunnableException(EngineMessages.PlanTooNew(stored))
        : stored.Format < Plan.CurrentFormat && convert is not null ? convert(stored)
        : stored;
}
