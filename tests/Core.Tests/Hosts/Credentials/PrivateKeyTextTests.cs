using System.Text;
using System.Text.Json;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>Private keys as people paste them.</summary>
public sealed class PrivateKeyTextTests
{
    private const int Cases = 2_000;

    private static readonly Dictionary<string, Func<string, string>> Forms = new()
    {
        ["indented"] = t => EachLine(t, l => "    " + l),
        ["with the line ends of Windows"] = t => t.Replace("\n", "\r\n"),
        ["with literal line breaks"] = t => t.Replace("\n", "\\n"),
        ["on one line"] = t => t.Replace('\n', ' '),
        ["in quotes"] = t => $"\"{t.Trim()}\"",
        ["in YAML"] = t => "ssh_key: |\n" + EachLine(t, l => "  " + l),
        ["in JSON"] = t => JsonSerializer.Serialize(new { privateKey = t }),
        ["without line breaks"] = t => t.Replace("\n", ""),
        ["with empty lines"] = t => t.Replace("\n", "\n\n"),
        ["cited in a mail"] = t => EachLine(t, l => "> " + l),
        ["with non-breaking spaces"] = t => t.Replace(' ', '\u00a0'),
        ["with a byte-order mark"] = t => "\ufeff" + t,
        ["with the dashes of a word processor"] = t => t.Replace("-----", "\u2014\u2014-"),
    };

    // PuTTY's files have no lines at which they begin and end, and their checksum covers the comment.
    private static readonly IEnumerable<string> PuttyForms = Forms.Keys.Take(7);

    private static readonly byte[] Ed25519 = [.. Convert.FromHexString("302e020100300506032b657004220420"), .. new byte[32]];
    private static readonly byte[] Secp256k1 = Convert.FromHexString("300e0201010400a00706052b8104000a");

    public static TheoryData<string> FormNames => [.. Forms.Keys];

    public static TheoryData<string, string> OtherTexts =>
        new()
        {
            { "hunter2", PrivateKeyMessages.NotAKey.English },
            { "-----BEGIN-----", PrivateKeyMessages.NotAKey.English },
            { "~/.ssh/id_ed25519", PrivateKeyMessages.PathOfAFile.English },
            { "C:\\Users\\nina\\.ssh\\id_rsa", PrivateKeyMessages.PathOfAFile.English },
            { SampleKeys.PuttyPublic, PrivateKeyMessages.PublicKey.English },
            { "sk-ssh-ed25519@openssh.com AAAAGnNrLXNzaA== nina", PrivateKeyMessages.PublicKey.English },
            { "---- BEGIN SSH2 PUBLIC KEY ----\nAAAA\n---- END SSH2 PUBLIC KEY ----", PrivateKeyMessages.PublicKey.English },
            { "ssh-ed25519-cert-v01@openssh.com AAAAIHNzaC1lZDI1NTE5 nina", PrivateKeyMessages.SshCertificate.English },
            { SampleKeys.Pem("CERTIFICATE", Ed25519), PrivateKeyMessages.Certificate.English },
            { "-----BEGIN PGP PRIVATE KEY BLOCK-----\nlQVYBF\n-----END PGP PRIVATE KEY BLOCK-----", PrivateKeyMessages.PgpKey.English },
            { SampleKeys.OpenSsh("sk-ssh-ed25519@openssh.com"), PrivateKeyMessages.SecurityKey.English },
            { SampleKeys.OpenSsh("ssh-dss"), PrivateKeyMessages.Dsa.English },
            { SampleKeys.OpenSsh("ssh-ed448"), PrivateKeyMessages.OtherKind.English },
            { SampleKeys.Pem("DSA PRIVATE KEY", Ed25519), PrivateKeyMessages.Dsa.English },
            { SampleKeys.Pem("EC PRIVATE KEY", Secp256k1), PrivateKeyMessages.OtherCurve.English },
            { SampleKeys.OpenSsh() + SampleKeys.OpenSsh(), PrivateKeyMessages.SeveralKeys(2).English },
            { SampleKeys.OpenSsh()[..200], PrivateKeyMessages.Incomplete.English },
            { SampleKeys.Pem("PRIVATE KEY", Ed25519[..30]), PrivateKeyMessages.Incomplete.English },
            {
                SampleKeys.Pem("PRIVATE KEY", Ed25519)["-----BEGIN PRIVATE KEY-----\n".Length..],
                PrivateKeyMessages.FirstLineMissing.English
            },
            { SampleKeys.OpenSsh().Insert(150, "..."), PrivateKeyMessages.UnexpectedCharacter('.').English },
            { SampleKeys.Putty3.Replace("File-3", "File-1"), PrivateKeyMessages.OldPuttyFormat("1").English },
            { SampleKeys.Putty3[..300], PrivateKeyMessages.PuttyIncomplete.English },
        };

    [Theory]
    [MemberData(nameof(FormNames))]
    public void Read_AnyForm_ReturnsTheKeyAsInItsFile(string form) => Assert.All(Keys(new Random(1)), key => IsRead(key, Forms[form](key)));

    [Fact]
    public void Read_MixedForms_ReturnsTheKeyAsInItsFile()
    {
        for (var number = 0; number < Cases; number++)
        {
            var random = new Random(number);
            var keys = Keys(random).ToList();
            var key = keys[random.Next(keys.Count)];
            var forms = random.GetItems(Forms.Keys.ToArray(), random.Next(1, 4));

            // Only a whole file is encoded, as in the Secrets of Kubernetes.
            var pasted = random.Next(4) == 0 ? $"  ssh-privatekey: {Convert.ToBase64String(Encoding.UTF8.GetBytes(key))}\ntype: x" : key;
            pasted = forms.Aggregate(pasted, (text, form) => Forms[form](text));

            Assert.True(PrivateKeyText.Read(pasted) == (key, null), $"Case {number}: {string.Join(", ", forms)}\n{pasted}");
        }
    }

    [Fact]
    public void Read_PuttyKey_ReturnsItAsInItsFile()
    {
        Assert.All(PuttyForms, form =>
        {
            IsRead(SampleKeys.Putty3, Forms[form](SampleKeys.Putty3));
            IsRead(SampleKeys.Putty3Encrypted, Forms[form](SampleKeys.Putty3Encrypted));
        });
        IsRead(SampleKeys.Putty2Encrypted, SampleKeys.Putty2Encrypted);
    }

    [Theory]
    [MemberData(nameof(OtherTexts))]
    public void Read_OtherText_SaysWhatItIs(string pasted, string expected)
    {
        var (text, problem) = PrivateKeyText.Read(pasted);

        Assert.Equal(expected, problem);
        Assert.Equal(pasted.Trim(), text);
    }

    [Fact]
    public void Read_FirstOrLastLineOfAnOpenSshKeyIsMissing_CompletesIt()
    {
        var key = SampleKeys.OpenSsh();
        var lines = key.TrimEnd().Split('\n');

        IsRead(key, string.Join('\n', lines[1..]));
        IsRead(key, string.Join('\n', lines[..^1]));
    }

    [Fact]
    public void Read_CertificateAndKey_ReturnsTheKey()
    {
        var key = SampleKeys.Pem("PRIVATE KEY", Ed25519);

        IsRead(key, SampleKeys.Pem("CERTIFICATE", Ed25519) + key);
    }

    [Fact]
    public void Read_LongUselessText_IsRefused()
    {
        foreach (
            var part in new[]
            {
                "-",
                "\\",
                " ",
                "BEGIN ",
                "BEGIN A B ",
                "LS0tLS1CRUdJTi",
                "PuTTY-User-Key-File-3: a Encryption: b Comment: ",
            }
        )
        {
            var watch = System.Diagnostics.Stopwatch.StartNew();

            Assert.NotNull(PrivateKeyText.Read(string.Concat(Enumerable.Repeat(part, 32 * 1024 / part.Length))).Problem);

            Durations.Record("a useless private key is refused", watch.Elapsed.TotalSeconds);
        }
    }

    private static void IsRead(string key, string pasted)
    {
        var (text, problem) = PrivateKeyText.Read(pasted);

        Assert.Null(problem);
        Assert.Equal(key, text);
    }

    private static IEnumerable<string> Keys(Random random)
    {
        var content = new byte[random.Next(300, 2000)];
        random.NextBytes(content);
        yield return SampleKeys.OpenSsh();
        yield return SampleKeys.Pem("PRIVATE KEY", Ed25519);
        yield return SampleKeys.Pem("RSA PRIVATE KEY", [0x30, 0x82, (byte)(content.Length >> 8), (byte)content.Length, .. content]);
        yield return SampleKeys.Pem(
            "RSA PRIVATE KEY",
            content,
            "Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,0123456789ABCDEF0123456789ABCDEF\n\n"
        );
        yield return SampleKeys.Pem("EC PRIVATE KEY", content, "Proc-Type: 4,ENCRYPTED\nDEK-Info: DES-EDE3-CBC,0123456789ABCDEF\n\n");
    }

    private static string EachLine(string text, Func<string, string> change) =>
        string.Concat(text.TrimEnd('\n').Split('\n').Select(line => change(line) + "\n"));
}
