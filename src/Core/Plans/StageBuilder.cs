using System.Text.Json;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Plans;

/// <summary>Describes a <see cref="Stage"/>. By default, it runs on 50 hosts at once, with its step's key and title.</summary>
internal sealed class StageBuilder(
    PlanInput input,
    IStep step,
    JsonElement? arguments,
    Func<PlanInput, ClusterMember, IReadOnlyList<PlannedCommand>> commands
)
{
    private Stage _stage = new(step.Key, step.Key, step.Title, 50, []) { Effect = step.Effect, Arguments = arguments };
    private bool _isNeeded = true;

    public string Key => _stage.Key;

    /// <summary>False if the stage has no hosts, or a condition is not met.</summary>
    public bool HasWork => _isNeeded && _stage.Hosts.Count > 0;

    public StageBuilder On(params IEnumerable<ClusterMember> hosts) =>
        Set(_stage with { Hosts = [.. hosts.Select(h => new StageHost(h, []))] });

    public StageBuilder When(bool condition)
    {
        _isNeeded &= condition;
        return this;
    }

    public StageBuilder AtOnce(int hosts) => Set(_stage with { Width = hosts });

    public StageBuilder OneByOne() => AtOnce(1);

    /// <summary>Limits the hosts between the start of this stage and the next <see cref="PlanBuilder.Then"/>.</summary>
    public StageBuilder StartsWave(WorkerWave wave) =>
        Set(_stage with { Width = wave.AtOnce, Wave = wave.AtOnce, MostFailed = wave.MostFailed });

    /// <summary>Sets the key, for a step that the plan has several times.</summary>
    public StageBuilder Named(string key) => Set(_stage with { Key = key });

    public StageBuilder Suffixed(string suffix) => Named(_stage.Key + suffix);

    /// <summary>For a step that the plan repeats for each master.</summary>
    public StageBuilder InTurnOf(ClusterMember master) => On(master).OneByOne().Suffixed($"-{master.HostName}");

    public StageBuilder Titled(Message title) => Set(_stage with { Title = title });

    public StageBuilder Optional(bool isOptional = true) => Set(_stage with { Optional = isOptional });

    public StageBuilder Cordons() => Set(_stage with { Effect = StageEffect.Cordons });

    public StageBuilder MayRepeat() => Set(_stage with { MayRepeat = true });

    /// <inheritdoc cref="Stage.FollowsChange"/>
    public StageBuilder FollowsChange(bool follows = true) => Set(_stage with { FollowsChange = follows });

    /// <inheritdoc cref="Stage.JudgesFrom"/>
    public StageBuilder JudgesFrom(string key) => Set(_stage with { JudgesFrom = key });

    /// <inheritdoc cref="Stage.After"/>
    public StageBuilder After(string? key) => Set(_stage with { After = key });

    public StageBuilder UndoneBy(string key) => Set(_stage with { UndoneBy = key });

    /// <summary>The stage with its commands. Null if it has no work.</summary>
    public Stage? Build() =>
        HasWork ? _stage with { Hosts = [.. _stage.Hosts.Select(h => new StageHost(h.Member, commands(input, h.Member)))] } : null;

    private StageBuilder Set(Stage stage)
    {
        _stage = stage;
        return this;
    }
}
