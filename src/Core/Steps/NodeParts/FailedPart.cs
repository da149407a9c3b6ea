using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>A part that has failed its test on a node.</summary>
internal sealed record FailedPart(ClusterMember Node, NodePart Part, PartFault Fault)
{
    /// <summary>When the reading began. A slow host keeps its previous reading.</summary>
    public DateTimeOffset SeenAt { get; init; }

    /// <summary>A master tests the parts of the whole cluster, but their failure belongs to the node that it names.</summary>
    public FailedPart OnItsNode(ClusterSpec spec) =>
        this with
        {
            Node = spec.Members.FirstOrDefault(m => m.NodeName == Fault.OnNode) ?? Node,
        };

    public FailedPart Clean(Redactor redactor) => this with { Fault = Fault with { Text = redactor.Clean(Fault.Text) } };
}
