using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>Runs the script for authorized_keys in a home folder of the test.</summary>
public sealed class InstallPublicKeyShellTests : IDisposable
{
    private const string KeysFile = "home/.ssh/authorized_keys";
    private const string Key = "ssh-ed25519 AAAAC3Nza+C1/5 clusterpanel-ops";
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Install_NoFile_CreatesItForItsOwnerOnly()
    {
        Assert.Equal(Key + "\n", await InstallAsync());

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_box.Folder[KeysFile]));
    }

    [Theory]
    [InlineData("ssh-rsa AAAAB3 nina\n", "ssh-rsa AAAAB3 nina\n" + Key + "\n")]
    [InlineData("ssh-rsa AAAAB3 nina", "ssh-rsa AAAAB3 nina\n" + Key + "\n")]
    [InlineData("# " + Key + "\n", "# " + Key + "\n" + Key + "\n")]
    [InlineData("no-pty ssh-ed25519 AAAAC3Nza+C1/5 old name\n", "no-pty ssh-ed25519 AAAAC3Nza+C1/5 old name\n")]
    public async Task Install_OtherLinesExist_KeepsThemAndAddsTheKeyOnce(string before, string after)
    {
        _box.Folder.Write(KeysFile, before);

        Assert.Equal(after, await InstallAsync());
        Assert.Equal(after, await InstallAsync());
    }

    private async Task<string> InstallAsync()
    {
        var home = $"HOME={_box.Folder["home"]}\nexport HOME\nunset SUDO_USER\n";

        var result = await _box.RunAsync(home + PublicKeyService.InstallScript, Key + "\n");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        return _box.Folder.Read(KeysFile);
    }
}
