using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>The panel uses SHA-1 only for hosts without other algorithms, and shows it.</summary>
[Collection(SshTests.Name)]
public sealed class Sha1AlgorithmsTests(SshLab lab)
{
    private const string CentOs6 = "KexAlgorithms diffie-hellman-group14-sha1";
    private const string OldMacs = "MACs hmac-sha1";
    private const string OldSignatures = "HostKeyAlgorithms ssh-rsa";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ed25519", "", "")]
    [InlineData("rsa", "", "")]
    [InlineData("ed25519", CentOs6, "diffie-hellman-group14-sha1")]
    [InlineData("ed25519", $"Ciphers aes128-ctr\n{OldMacs}", "hmac-sha1")]
    [InlineData("rsa", OldSignatures, "ssh-rsa")]
    [InlineData("rsa", "HostKeyAlgorithms ssh-rsa,ssh-ed25519", "ssh-rsa")]
    [InlineData("rsa", $"{CentOs6}\nCiphers aes128-ctr\n{OldMacs}\n{OldSignatures}", "diffie-hellman-group14-sha1 ssh-rsa hmac-sha1")]
    public async Task Open_ServerOfAnyAge_UsesSha1OnlyWithoutAnAlternative(string pinned, string settings, string expected)
    {
        lab.Require();
        using var server = await lab.StartServerAsync(settings.Split('\n'));
        using var sessions = lab.Sessions();

        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey(pinned)), Stop);

        Assert.True((await session.RunAsync(SshLab.Script("true"), Stop)).Succeeded);
        Assert.Equal(expected, string.Join(' ', session.OldAlgorithms));
    }

    [Theory]
    [InlineData("rsa-sha2-256", "")]
    [InlineData("ssh-rsa", "ssh-rsa")]
    public async Task Open_WithAnRsaKey_SignsWithSha1OnlyIfTheServerRequiresIt(string accepted, string expected)
    {
        lab.Require();
        var key = Path.Combine(SshLab.NewDirectory(), "key");
        Command.Run("ssh-keygen", "-q", "-t", "rsa", "-N", "", "-f", key);
        var authorized = $"{key}.authorized";
        File.Copy($"{key}.pub", authorized);
        Command.Run("chmod", "755", Path.GetDirectoryName(key)!);
        var credential = lab.Credentials.Add(
            "root",
            CredentialKind.PrivateKey,
            new CredentialSecrets { PrivateKey = await File.ReadAllTextAsync(key, Stop) }
        );
        using var server = await lab.StartServerAsync($"PubkeyAcceptedAlgorithms {accepted}", $"AuthorizedKeysFile {authorized}");
        using var sessions = lab.Sessions();

        await using var session = await sessions.OpenAsync(server.Host(credential, lab.HostKey()), Stop);

        Assert.Equal(expected, string.Join(' ', session.OldAlgorithms));
        Directory.Delete(Path.GetDirectoryName(key)!, recursive: true);
    }

    [Fact]
    public async Task ReadHostKey_ServerWithSha1Only_ReturnsTheKey()
    {
        lab.Require();
        using var server = await lab.StartServerAsync(OldSignatures);
        using var sessions = lab.Sessions();

        Assert.Equal(lab.HostKey("rsa"), await sessions.ReadHostKeyAsync(server.Host(Guid.Empty, null), Stop));
    }
}
