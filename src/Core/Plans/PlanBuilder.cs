using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Lists the stages of a plan in order. Each host goes through its stages at its own pace, and waits for the others only at
/// <see cref="Then"/>.
/// </summary>
internal sealed class PlanBuilder(PlanInput input)
{
    // Stages, and the waits between them.
    private List<(StageBuilder? Stage, bool MayPause)> _entries = [];
    private List<Message> _restarts = [];
    private string _suffix = "";

    /// <summary>The cluster from which the stages are computed.</summary>
    public PlanInput Input => input;

    /// <summary>Key of the last stage so far that has work.</summary>
    public string LastKey => _entries.Last(e => e.Stage is { HasWork: true }).Stage!.Key;

    /// <summary>A builder that adds to this plan, but computes its stages from another state of the cluster.</summary>
    public PlanBuilder For(PlanInput other) => new(other) { _entries = _entries, _restarts = _restarts };

    /// <summary>A builder that adds to this plan with other keys, so that the stages can run again after a stop or a deletion.</summary>
    public PlanBuilder Ahead() =>
        new(input)
        {
            _entries = _entries,
            _restarts = _restarts,
            _suffix = "-ahead",
        };

    /// <summary>What follows starts when all hosts have completed everything before.</summary>
    /// <param name="mayPause">True if nothing is incomplete here, so that the deployment can wait for its maintenance window.</param>
    public PlanBuilder Then(bool mayPause = false)
    {
        _entries.Add((null, mayPause));
        return this;
    }

    public StageBuilder Run(IStep step) => Add(new(Input, step, null, step.Commands));

    /// <summary>Adds a stage with these arguments, or with the step's default.</summary>
    public StageBuilder Run<T>(IStep<T> step, T? arguments = null)
        where T : class
    {
        var given = arguments ?? step.DefaultArguments(Input);
        var stored = JsonSerializer.SerializeToElement(given, JsonSerializerOptions.Web);
        return Add(new(Input, step, stored, (cluster, host) => step.Commands(cluster, host, given)));
    }

    /// <summary>Tells the user of a restart: "kubelet on h4".</summary>
    public void Restarts(Message what) => _restarts.Add(what);

    public Plan Build(Message title) => new(title, [.. Stages()], Input.Spec) { Restarts = _restarts.Count > 0 ? _restarts : null };

    /// <summary>The stages that have work. A wait or pause before one without work applies to the next.</summary>
    public IEnumerable<Stage> Stages()
    {
        var waits = true;
        var mayPause = false;
        foreach (var entry in _entries)
        {
            waits |= entry.Stage is null;
            mayPause |= entry.MayPause;
            if (entry.Stage?.Build() is { } stage)
            {
                yield return stage with
                {
                    WithPrevious = !waits,
                    MayPause = mayPause,
                };
                waits = false;
                mayPause = false;
            }
        }
    }

    private StageBuilder Add(StageBuilder stage)
    {
        _entries.Add((stage.Suffixed(_suffix), false));
        return stage;
    }
}
