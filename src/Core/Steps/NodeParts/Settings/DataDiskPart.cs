using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>The folders of the data directory are mounted. Only the host's owner can bring back a disk that is missing.</summary>
internal sealed class DataDiskPart : SettingPart
{
    public override string Key => "data-disk";

    public override Message Name => NodePartMessages.DataDisk;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => spec.DataDirectory is not null;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("test-data-disk", ("DIRECTORY", spec.DataDirectory!));

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "missing" => new(DataDirectoryMessages.NotMounted(details)) { NeedsOwner = true, ExplainsLaterParts = true },
            "unused" => new(DataDirectoryMessages.FoldersNotMounted(details)) { ExplainsLaterParts = true },
            _ => null,
        };
}
