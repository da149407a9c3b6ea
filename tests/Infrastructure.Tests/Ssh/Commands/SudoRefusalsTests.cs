using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

public sealed class SudoRefusalsTests
{
    private readonly SshLogin _login = new(
        new Host
        {
            Name = "h1",
            Address = "127.0.0.1",
            CredentialId = Guid.Empty,
        },
        new Credential
        {
            Name = "ops",
            User = "ops",
            Kind = CredentialKind.Password,
        },
        new CredentialSecrets { Password = "s3cret" },
        new HostKey("ssh-ed25519", "SHA256:x")
    );

    [Theory]
    [InlineData("first\r\nlast \n\n", "last")]
    [InlineData(" \n", "there was no output")]
    public void Explain_UnknownMessage_EndsWithTheLastLine(string said, string last) =>
        Assert.Equal(
            $"The login of ops on h1 works, but no command could be run as root: {last}",
            SudoRefusals.Explain(_login, said).Message
        );

    [Theory]
    [InlineData("sudo: Account or password is expired, reset your password and try again", "the password has expired there")]
    [InlineData("sudo: account validation failure, is your account locked?", "the account is locked there")]
    [InlineData(
        "The account is locked due to 3 failed logins.\n(10 minutes left to unlock)\nSorry, try again.",
        "the account is locked there"
    )]
    [InlineData("Sorry, try again.\nsudo: no password was provided", "sudo refused its password")]
    [InlineData("clusterpanel-no-sudo\n", "sudo is not installed there")]
    [InlineData("sudo: a password is required", "sudo asks for a password, but none is stored")]
    [InlineData("ops is not in the sudoers file.", "sudo does not allow ops to run commands as root")]
    [InlineData("sudo: sorry, you must have a tty to run sudo", "sudo requires a terminal")]
    // sudo-rs.
    [InlineData("sudo: Authentication failed, try again.\nsudo: maximum 3 incorrect authentication attempts", "sudo refused its password")]
    [InlineData("sudo: maximum 1 incorrect authentication attempts", "sudo refused its password")]
    [InlineData("sudo: Authentication required but not attempted", "sudo refused its password")]
    [InlineData("sudo: interactive authentication is required", "sudo asks for a password, but none is stored")]
    [InlineData("sudo: I'm sorry ops. I'm afraid I can't do that", "sudo does not allow ops to run commands as root")]
    [InlineData("sudo: Account validation failure, is your account locked?", "the account is locked there")]
    [InlineData("sudo: Password expired, contact your system administrator", "the password has expired there")]
    public void Explain_WordsOfSudo_NamesTheCause(string said, string cause) =>
        Assert.StartsWith(
            $"The login of ops on h1 works, but {cause}",
            SudoRefusals.Explain(_login, said).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("WARNING: Your password has expired.\nPassword change required but no TTY available.", "the password has expired there")]
    [InlineData("This account is currently not available.", "the account is disabled there")]
    [InlineData("Welcome to the menu", "the login shell ends or starts another program")]
    public void OtherProgram_AccountThatRunsNoCommands_NamesTheCause(string said, string cause) =>
        Assert.StartsWith(
            $"The login of ops on h1 works, but {cause}",
            SudoRefusals.OtherProgram(_login, said).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Explain_LineOfMegabytes_IsTruncated() =>
        Assert.InRange(SudoRefusals.Explain(_login, new string('?', 4 << 20)).Message.Length, 300, 500);
}
