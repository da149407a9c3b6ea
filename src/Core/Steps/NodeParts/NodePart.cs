using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Something that the panel installs, with one test of its function and its mildest remedy.</summary>
internal abstract class NodePart
{
    protected static readonly ChangeCommand Remedy = new("remedy");

    /// <summary>Keys of steps and findings contain it, so it never changes.</summary>
    public abstract string Key { get; }

    public abstract Message Name { get; }

    /// <summary>False if a rebuilt node would fail the test again.</summary>
    public virtual bool RebuildCanHelp => false;

    /// <summary>False if only the owner can help, or if the remedy takes stages of its own.</summary>
    public virtual bool HasRemedy => true;

    /// <summary>True if every master would get the same result.</summary>
    public virtual bool IsOfCluster => false;

    /// <summary>How long the part may take to pass its test after the remedy.</summary>
    public virtual TimeSpan Recovery => TimeSpan.FromSeconds(30);

    public abstract bool IsOn(ClusterSpec spec, ClusterMember node);

    /// <summary>
    /// A script that changes nothing, ends within seconds, and prints <c>WORD DETAILS</c> for each failure. It can use
    /// <c>part-test-functions.sh</c>.
    /// </summary>
    public abstract string Test(ClusterSpec spec, ClusterMember node);

    /// <summary>The members that can run the test for a node. The first that responds does.</summary>
    public virtual IEnumerable<ClusterMember> Testers(ClusterSpec spec, ClusterMember node) => [node];

    /// <summary>What a line of the test means, or null for an unknown word.</summary>
    public abstract PartFault? Explain(string word, string details);

    /// <summary>The commands of the remedy.</summary>
    public virtual IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) => [];

    public virtual Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults) => context.ChangeAsync(Remedy);

    /// <summary>Runs the test in a deployment, which can look further than health may.</summary>
    public virtual Task<IReadOnlyList<PartFault>> TestAsync(StepContext context) => PartTests.RunAsync(context, this);
}
