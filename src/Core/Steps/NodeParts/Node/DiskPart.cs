using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>The disks of kubelet and the runtime. They have no remedy: to mount a damaged one again could lose data.</summary>
internal sealed class DiskPart : NodePart
{
    public override string Key => "disk";

    public override Message Name => NodePartMessages.Disk;

    public override bool HasRemedy => false;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("test-disk", ("DATA", ContainerRuntimes.Of(spec).Data));

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "silent" => new(NodePartMessages.DiskSilent(details)) { NeedsOwner = true },
            "read-only" => new(NodePartMessages.DiskReadOnly(details)) { NeedsOwner = true },
            "full" => new(NodePartMessages.DiskFull(details)) { NeedsOwner = true },
            _ => null,
        };
}
