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
        Golden.Match("Infrastructure/upload-check", Scripts.Check);
        Golden.Match("Infrastructure/upload-append", Scripts.Append(0) + "\n# goes on\n" + Scripts.Append(1048576));
        Golden.Match("Infrastructure/upload-finish", Scripts.Finish);
    }
}
