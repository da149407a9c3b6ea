using System.Security.Cryptography;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>Other settings of hardened SSH servers. None of the servers here has SFTP.</summary>
[Collection(SshTests.Name)]
public sealed class SshHardenedServerTests(SshLab lab) : IDisposable
{
    private readonly string _directory = SshLab.NewDirectory();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Upload_ServerChangesKeysAfterEachMebibyte_Arrives()
    {
        lab.Require();
        var content = RandomNumberGenerator.GetBytes(32 << 20);
        await File.WriteAllBytesAsync($"{_directory}/local", content, Token);
        using var server = await lab.StartServerAsync("RekeyLimit 1M");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        await session.UploadAsync(
            $"{_directory}/local",
            $"{_directory}/remote",
            Convert.ToHexStringLower(SHA256.HashData(content)),
            NoFence.Instance,
            null,
            Token
        );

        Assert.Equal(content, await File.ReadAllBytesAsync($"{_directory}/remote", Token));
    }

    // Without a response, sshd closes the connection after three seconds.
    [Fact]
    public async Task Run_ServerAsksWhetherTheClientIsAlive_SilentCommandContinues()
    {
        lab.Require();
        using var server = await lab.StartServerAsync("ClientAliveInterval 1", "ClientAliveCountMax 2");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        Assert.Equal("done\n", (await session.RunAsync(SshLab.Script("sleep 4; echo done"), Token)).Output);
    }

    [Theory]
    [InlineData("", "aes256-gcm@openssh.com")]
    [InlineData("Ciphers aes128-ctr,aes128-gcm@openssh.com", "aes128-gcm@openssh.com")]
    [InlineData("Ciphers aes256-ctr", "aes256-ctr")]
    public async Task Open_CiphersOfTheServer_PrefersGcm(string setting, string cipher)
    {
        lab.Require();
        using var server = await lab.StartServerAsync(setting, "LogLevel DEBUG1");
        using var sessions = lab.Sessions();

        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        await server.AssertLoggedAsync($"cipher: {cipher} ", 2);
    }

    [Fact]
    public async Task Run_ServerHasALongBanner_OutputIsUnchanged()
    {
        lab.Require();
        await File.WriteAllTextAsync(
            $"{_directory}/banner",
            string.Concat(Enumerable.Repeat("Nur für Befugte! 仅限授权用户\n", 500)),
            Token
        );
        using var server = await lab.StartServerAsync($"Banner {_directory}/banner");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        Assert.Equal("mine\n", (await session.RunAsync(SshLab.Script("echo mine"), Token)).Output);
    }

    [Theory]
    [InlineData("ForceCommand internal-sftp", "allows only SFTP (ForceCommand in sshd_config)")]
    [InlineData("ForceCommand echo go away", "(its output: go away)")]
    [InlineData("ForceCommand echo go away", "ForceCommand in sshd_config and command= in authorized_keys have the same effect.")]
    public async Task Open_ServerForcesAnotherCommand_SaysSo(string setting, string expected)
    {
        lab.Require();
        using var server = await lab.StartServerAsync(setting);
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token)
        );

        Assert.Contains(expected, e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Run_ForcedCommandRunsTheRequestedOne_Works()
    {
        lab.Require();
        using var server = await lab.StartServerAsync("ForceCommand eval \"$SSH_ORIGINAL_COMMAND\"");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        Assert.Equal("mine\n", (await session.RunAsync(SshLab.Script("echo mine"), Token)).Output);
    }
}
