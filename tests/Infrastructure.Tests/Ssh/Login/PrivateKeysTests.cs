using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

public sealed class PrivateKeysTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("cp-key-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData("ed25519")]
    [InlineData("ecdsa")]
    [InlineData("rsa")]
    [InlineData("rsa", "-m", "PEM")]
    [InlineData("rsa", "-m", "PKCS8")]
    public void Check_EncryptedKey_NeedsItsPassphrase(string type, params string[] format)
    {
        var key = Key(type, "open sesame", format);

        Assert.Null(new PrivateKeys().Check(key, "open sesame"));
        Assert.Null(new PrivateKeys().Check("\r\n " + key.Replace("\n", "\r\n", StringComparison.Ordinal).TrimEnd(), "open sesame"));
        Assert.Equal(new("passphrase", "This private key is encrypted: enter its passphrase."), new PrivateKeys().Check(key, null));
        Assert.Equal(new("passphrase", "Wrong passphrase for this private key."), new PrivateKeys().Check(key, "wrong"));
    }

    [Fact]
    public void Check_PlainKey_NeedsNoPassphrase()
    {
        var key = Key("ed25519", "");

        Assert.Null(new PrivateKeys().Check(key, null));
        Assert.Null(new PrivateKeys().Check(key, "not needed"));
    }

    [Theory]
    [InlineData(SampleKeys.Putty3, null)]
    [InlineData(SampleKeys.Putty2Encrypted, SampleKeys.Passphrase)]
    [InlineData(SampleKeys.Putty3Encrypted, SampleKeys.Passphrase)]
    public void Check_PuttyKey_IsValid(string key, string? passphrase) => Assert.Null(new PrivateKeys().Check(key, passphrase));

    [Theory]
    [InlineData(SampleKeys.Putty2Encrypted)]
    [InlineData(SampleKeys.Putty3Encrypted)]
    public void Check_EncryptedPuttyKey_NeedsItsPassphrase(string key)
    {
        Assert.Equal("passphrase", new PrivateKeys().Check(key, null)?.Field);
        Assert.Equal(new("passphrase", "Wrong passphrase for this private key."), new PrivateKeys().Check(key, "wrong"));
    }

    [Fact]
    public void Check_CipherIsNotSupported_SaysSo()
    {
        var key = SampleKeys.Pem(
            "RSA PRIVATE KEY",
            new byte[64],
            "Proc-Type: 4,ENCRYPTED\nDEK-Info: CAMELLIA-128-CBC,0123456789ABCDEF\n\n"
        );

        Assert.StartsWith("The encryption of this", new PrivateKeys().Check(key, "a")?.Message.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Check_ChecksumIsWrong_SaysSo() =>
        Assert.Equal(
            new("privateKey", "This private key is damaged. Copy the whole file again."),
            new PrivateKeys().Check(SampleKeys.Putty3.Replace("nina", "igor", StringComparison.Ordinal), null)
        );

    [Fact]
    public void Check_TruncatedKey_SaysSo()
    {
        var key = Key("rsa", "");

        Assert.Equal("privateKey", new PrivateKeys().Check(key[..(key.Length / 2)], null)?.Field);
    }

    [Fact]
    public void Create_Always_ReturnsAKeyThatSshKeygenReads()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/ssh-keygen"), "needs ssh-keygen");
        var keys = new PrivateKeys();
        var created = keys.Create();
        var publicHalf = Command.Run("ssh-keygen", "-y", "-f", SecretFile.Write(_directory, created)).Split(' ', '\n');

        Assert.Null(keys.Check(created, null));
        Assert.NotEqual(created, keys.Create());
        Assert.Equal($"{publicHalf[0]} {publicHalf[1]} nina", keys.PublicHalf(created, null, "nina").Line);
    }

    [Theory]
    [InlineData("ed25519")]
    [InlineData("ecdsa")]
    [InlineData("rsa")]
    public void PublicHalf_EncryptedKey_IsThatOfSshKeygen(string type)
    {
        var key = Key(type, "open sesame");

        var half = new PrivateKeys().PublicHalf(key, "open sesame", "nina");

        var expected = File.ReadAllText(Path.Combine(_directory, "key.pub")).Split(' ');
        Assert.Equal($"{expected[0]} {expected[1]} nina", half.Line);
        Assert.Contains(half.Fingerprint, Command.Run("ssh-keygen", "-l", "-f", $"{_directory}/key.pub"), StringComparison.Ordinal);
    }

    [Fact]
    public void PublicHalf_PuttyKey_IsThatOfItsFile() =>
        Assert.Equal(
            new($"{SampleKeys.PuttyPublic} nina", SampleKeys.PuttyFingerprint),
            new PrivateKeys().PublicHalf(SampleKeys.Putty3, null, "nina")
        );

    private string Key(string type, string passphrase, params string[] format)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/ssh-keygen"), "needs ssh-keygen");
        var file = Path.Combine(_directory, "key");
        Command.Run("ssh-keygen", ["-q", "-t", type, "-N", passphrase, "-f", file, .. format]);
        return File.ReadAllText(file);
    }
}
