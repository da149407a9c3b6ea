namespace ClusterPanel.Core.Engine;

/// <summary>
/// Finds the steps of stored plans by their keys. Databases and API clients hold the keys. A key therefore stays when the class or the
/// title of its step changes: <c>swap-off</c> is now "Disable swap".
/// </summary>
public sealed class StepCatalog
{
    private readonly Dictionary<string, IStep> _steps;

    /// <summary>Creates a catalog of these steps.</summary>
    public StepCatalog(IEnumerable<IStep> steps) => _steps = steps.ToDictionary(s => s.Key);

    /// <summary>The keys of all steps.</summary>
    public IEnumerable<string> Keys => _steps.Keys;

    /// <summary>The step with this key.</summary>
    /// <exception cref="InvalidOperationException">This version of the panel does not know the step.</exception>
    public IStep Find(string key) =>
        _steps.TryGetValue(key, out var step) ? step : throw new InvalidOperationException(EngineMessages.StepUnknown(key).English);

    /// <summary>How the step with this key affects the membership of hosts. None if this version of the panel does not know it.</summary>
    public StageEffect EffectOf(string key) => _steps.GetValueOrDefault(key)?.Effect ?? StageEffect.None;
}
