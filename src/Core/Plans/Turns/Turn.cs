using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Plans;

/// <summary>Places stages in the turn of one master, or in a wave of workers.</summary>
/// <param name="nodes">The master, or the workers.</param>
/// <param name="atOnce">How many of the nodes can be in a stage at once.</param>
/// <param name="suffix">The end of the stages' keys, because a plan repeats its steps for each master.</param>
internal sealed class Turn(IReadOnlyList<ClusterMember> nodes, int atOnce, string suffix)
{
    private readonly List<StageBuilder> _stages = [];

    public IReadOnlyList<ClusterMember> Nodes => nodes;

    public string Suffix => suffix;

    /// <summary>Null if no stage has work.</summary>
    public StageBuilder? FirstStage => _stages.Find(stage => stage.HasWork);

    public StageBuilder Add(StageBuilder stage)
    {
        _stages.Add(stage);
        return stage.On(nodes).AtOnce(atOnce).Suffixed(suffix);
    }
}
