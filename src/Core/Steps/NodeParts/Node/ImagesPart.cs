using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The runtime has its sandbox image, and the images that the panel has pinned or loaded. The remedy is to import them again, for which a
/// repair gets <see cref="SendPackage"/>, <see cref="ImportImages"/> and <see cref="LoadImages"/>.
/// </summary>
internal sealed class ImagesPart : NodePart
{
    public override string Key => "images";

    public override Message Name => NodePartMessages.Images;

    public override bool RebuildCanHelp => true;

    public override bool HasRemedy => false;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => spec.Adopted is null;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("test-images", ("LIST_IMAGES", ContainerRuntimes.Of(spec).ListImages), ("LOADED", LoadImages.Record));

    public override PartFault? Explain(string word, string details) =>
        word == "missing" ? new(NodePartMessages.ImagesMissing(details.Split(' '))) : null;
}
