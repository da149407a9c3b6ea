using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>SSH servers that require a private key and a password, or a one-time code.</summary>
[Collection(SshTests.Name)]
public sealed class SshTwoMethodsTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("publickey,password")]
    [InlineData("password,publickey")]
    public async Task Open_CredentialWithBoth_LogsIn(string methods)
    {
        lab.RequireUser("NOPASSWD: ALL");
        using var server = await lab.StartServerAsync($"AuthenticationMethods {methods}");
        using var sessions = lab.Sessions();

        await using var session = await sessions.OpenAsync(server.Host(Credential("client", lab.UserPassword), lab.HostKey()), Token);

        Assert.Equal("0\n", (await session.RunAsync(SshLab.Script("id -u"), Token)).Output);
    }

    [Theory]
    [InlineData(null, "requires the user's password as well (AuthenticationMethods); add it to the credential.")]
    [InlineData("wrong", "requires the user's password as well (AuthenticationMethods) and refused it; correct it in the credential.")]
    public async Task Open_PasswordIsMissingOrWrong_SaysSo(string? password, string expected)
    {
        lab.RequireUser("NOPASSWD: ALL");
        using var server = await lab.StartServerAsync("AuthenticationMethods publickey,password");
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(server.Host(Credential("client", password), lab.HostKey()), Token)
        );

        Assert.EndsWith(expected, e.Message, StringComparison.Ordinal);
        Assert.InRange(server.Log.Split('\n').Count(l => l.Contains("Failed password", StringComparison.Ordinal)), 0, 1);
    }

    [Fact]
    public async Task Open_KeyIsRejected_DoesNotTryThePasswordInstead()
    {
        lab.RequireUser("NOPASSWD: ALL");
        using var server = await lab.StartServerAsync();
        using var sessions = lab.Sessions();

        var e = await Assert.ThrowsAsync<HostAuthenticationException>(() =>
            sessions.OpenAsync(server.Host(Credential("host_rsa", lab.UserPassword), lab.HostKey()), Token)
        );

        Assert.Contains("authorized_keys", e.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("Accepted password", server.Log, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Password: ", false)]
    [InlineData("Passwort: ", false)]
    [InlineData("密码：", false)]
    [InlineData("Password for ops@node1:", false)]
    [InlineData("First Factor: ", false)]
    [InlineData("Second Factor (optional): ", false)]
    [InlineData("Second Factor: ", true)]
    [InlineData("Verification code: ", true)]
    [InlineData("One-time password (OATH) for `ops': ", true)]
    [InlineData("Passcode or option (1-3): ", true)]
    [InlineData("Enter PASSCODE: ", true)]
    [InlineData("验证码：", true)]
    public void Prompt_OfAHost_IsRecognizedAsOneForACode(string prompt, bool expected) =>
        Assert.Equal(expected, OneTimeCodeException.IsPrompt(prompt));

    private Guid Credential(string key, string? password) =>
        lab.Credentials.Add(
            lab.User,
            CredentialKind.PrivateKey,
            new CredentialSecrets { PrivateKey = File.ReadAllText($"{lab.Keys}/{key}"), Password = password }
        );
}
