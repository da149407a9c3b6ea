using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

public sealed class UploadScriptsTests
{
    private static readonly UploadScripts Scripts = new(
        "/var/lib/clusterpanel/a folder/kube.tar.gz",
        "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    );

    [Fact]
    public void Texts_OfAnUpload_MatchTheGoldenFiles()
    {
        Golden.Match("upload-check", Scripts.Check);
        Golden.Match("upload-append", Scripts.Append(0) + "\n# goes on\n" + Scripts.Append(1048576));
        Golden.Match("upload-finish", Scripts.Finish);
    }
}
