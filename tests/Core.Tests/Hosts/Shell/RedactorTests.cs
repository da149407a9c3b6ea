using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class RedactorTests
{
    private readonly Redactor _redactor = new();

    [Fact]
    public void AddContent_LineAndDocument_MasksTheLineAndOnlyTheDocumentsKey()
    {
        var (redactor, key) = (new Redactor(), Convert.ToBase64String(new byte[32]));

        redactor.AddContent("one line\n");
        redactor.AddContent($"kind: Example\nsecret: {key}\n");

        Assert.Equal("[redacted], kind: Example, [redacted]", redactor.Clean($"one line, kind: Example, {key}"));
    }

    [Fact]
    public void Clean_KnownValue_IsHiddenEverywhere()
    {
        _redactor.Add("s3cret");

        Assert.Equal("a [redacted] b [redacted]", _redactor.Clean("a s3cret b s3cret"));
    }

    [Fact]
    public void Clean_ValueThatContainsAnother_IsHiddenCompletely()
    {
        _redactor.Add("pass");
        _redactor.Add("password-long");

        Assert.Equal("[redacted] [redacted]", _redactor.Clean("password-long pass"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("abc")]
    public void Clean_VeryShortValue_IsNotHidden(string secret)
    {
        _redactor.Add(secret);

        Assert.Equal("abc abc", _redactor.Clean("abc abc"));
    }

    [Fact]
    public void Clean_ValueWithSeveralLines_IsHiddenLineByLine()
    {
        _redactor.Add("-----BEGIN X-----\r\nMIIEpAIBAAKC\r\n-----END X-----\r\n");

        Assert.Equal("[redacted]", _redactor.Clean("MIIEpAIBAAKC"));
    }

    [Theory]
    [InlineData("token abcdef.0123456789abcdef here", "token [redacted] here")]
    [InlineData("\"abcdef.0123456789abcdef\"", "\"[redacted]\"")]
    [InlineData("the token is abcdef.0123456789abcdef.", "the token is [redacted].")]
    [InlineData("the token:abcdef.0123456789abcdef, use it", "the token:[redacted], use it")]
    public void Clean_UnknownBootstrapToken_IsHidden(string text, string expected) => Assert.Equal(expected, _redactor.Clean(text));

    [Fact]
    public void Clean_UnknownTokenOfThePanel_IsHidden() =>
        Assert.Equal("?access_token=[redacted]&x", _redactor.Clean($"?access_token=cpt_{new string('a', 40)}_-9&x"));

    [Theory]
    [InlineData("apiserver.cluster.local")]
    [InlineData("xabcdef.0123456789abcdef")]
    [InlineData("abcdef.0123456789abcdef0")]
    [InlineData("node01.abcdefghijklmnop.example.org")]
    [InlineData("1.20.2 10.103.97.2:6443")]
    public void Clean_OrdinaryWords_AreNotHidden(string text) => Assert.Equal(text, _redactor.Clean(text));

    [Theory]
    [InlineData("RSA PRIVATE KEY")]
    [InlineData("PRIVATE KEY")]
    [InlineData("OPENSSH PRIVATE KEY")]
    public void Clean_UnknownPrivateKey_IsHidden(string kind) =>
        Assert.Equal("a\n[redacted]\nb", _redactor.Clean($"a\n-----BEGIN {kind}-----\nMIIE\nabc\n-----END {kind}-----\nb"));

    [Fact]
    public void Clean_TruncatedPrivateKey_IsHiddenToTheEnd() =>
        Assert.Equal("a [redacted]", _redactor.Clean("a -----BEGIN PRIVATE KEY-----\nMIIE\nabc"));

    [Fact]
    public void Clean_Certificate_IsNotHidden()
    {
        const string Text = "-----BEGIN CERTIFICATE-----\nMIIE\n-----END CERTIFICATE-----";

        Assert.Equal(Text, _redactor.Clean(Text));
    }

    [Theory]
    [InlineData("Authorization: Bearer abc.def-123", "Authorization: Bearer [redacted]")]
    [InlineData("{\"Authorization\":[\"Bearer abcdef\"]}", "{\"Authorization\":[\"Bearer [redacted]\"]}")]
    [InlineData("curl -H 'authorization: basic dXNlcjpwYXNz' x", "curl -H 'authorization: basic [redacted]' x")]
    [InlineData("uses bearer 0123456789abcdef now", "uses bearer [redacted] now")]
    [InlineData("got eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJ4In0.c2ln-_x, fine", "got [redacted], fine")]
    [InlineData("    token: s3cr3t", "    token: [redacted]")]
    [InlineData("    token: \"some words\"", "    token: [redacted]")]
    [InlineData("user: {token: abc, name: x}", "user: {token: [redacted], name: x}")]
    [InlineData("{\"access_token\": \"abc\", \"a\": 1}", "{\"access_token\": [redacted], \"a\": 1}")]
    [InlineData("    client-key-data: TUlJRXBB", "    client-key-data: [redacted]")]
    [InlineData("key is LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQo= here", "key is [redacted] here")]
    [InlineData("Host=db;Password=correct horse;Database=x", "Host=db;Password=[redacted];Database=x")]
    [InlineData("Host=db password='correct horse' dbname=x", "Host=db password=[redacted] dbname=x")]
    [InlineData("PGPASSWORD=abc psql", "PGPASSWORD=[redacted] psql")]
    [InlineData("proxy http://user:pa:ss@proxy:3128 used", "proxy http://user:[redacted]@proxy:3128 used")]
    public void Clean_FormOfASecret_IsHidden(string text, string expected) => Assert.Equal(expected, _redactor.Clean(text));

    [Theory]
    [InlineData("sudo refused its password: correct the sudo password in credential \"x\".")]
    [InlineData("Create a join token that is valid for 15 minutes")]
    [InlineData("begins, run by panel@host[1] with token 12.")]
    [InlineData("    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t")]
    [InlineData("https://10.0.0.1:6443/api?x=a@b")]
    [InlineData("the bearer of bad news")]
    [InlineData("0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef")]
    public void Clean_WordsAboutSecrets_AreNotHidden(string text) => Assert.Equal(text, _redactor.Clean(text));

    [Fact]
    public void Clean_MillionsOfLines_UsesLittleMoreMemoryThanTheText()
    {
        var flood = new string('\n', 1 << 20);
        var before = GC.GetAllocatedBytesForCurrentThread();

        var clean = _redactor.Clean(flood);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 3 * sizeof(char) * flood.Length);
        Assert.Equal(flood, clean);
    }

    [Fact]
    public void CleanLine_PrivateKeyLineByLine_IsHiddenCompletely()
    {
        var key = new KeyBlock();
        string[] lines =
        [
            "before",
            "-----BEGIN RSA PRIVATE KEY-----",
            "Proc-Type: 4,ENCRYPTED",
            "",
            Body,
            Body,
            "QUJD",
            "-----END RSA PRIVATE KEY-----",
            "after",
        ];

        Assert.Equal(["before", "[redacted]", "after"], lines.Select(l => _redactor.CleanLine(l, key)).OfType<string>());
    }

    [Fact]
    public void CleanLine_MiddleOfAPrivateKey_IsHidden()
    {
        var key = new KeyBlock();
        string[] lines = [Body, Body, "QUJD", "-----END PRIVATE KEY-----", "after"];

        Assert.Equal(["[redacted]", "after"], lines.Select(l => _redactor.CleanLine(l, key)).OfType<string>());
    }

    [Fact]
    public void CleanLine_PrivateKeyInAJournal_IsHidden()
    {
        var key = new KeyBlock();
        string[] lines =
        [
            "12:00 a[1]: -----BEGIN PRIVATE KEY-----",
            $"12:00 a[1]: {Body}",
            "12:00 a[1]: -----END PRIVATE KEY-----",
            "12:00 a[1]: fine",
        ];

        Assert.Equal(
            ["12:00 a[1]: [redacted]", "12:00 a[1]: [redacted]", "12:00 a[1]: fine"],
            lines.Select(l => _redactor.CleanLine(l, key)).OfType<string>()
        );
    }

    [Fact]
    public void CleanLine_KeyWithoutAnEnd_HidesNothingElse()
    {
        var key = new KeyBlock();

        Assert.Equal("[redacted]", _redactor.CleanLine("-----BEGIN PRIVATE KEY-----", key));
        Assert.Equal("kubelet has started.", _redactor.CleanLine("kubelet has started.", key));
        Assert.Equal("done", _redactor.CleanLine("done", key));
    }

    [Fact]
    public void CleanLine_Certificate_IsNotHidden()
    {
        var key = new KeyBlock();
        string[] lines = ["-----BEGIN CERTIFICATE-----", Body, Body, "QUJD", "-----END CERTIFICATE-----", "after"];

        Assert.Equal(lines, lines.Select(l => _redactor.CleanLine(l, key)));
    }

    // Secrets of every kind between words and in every encoding, complete or line by line.
    [Theory]
    [InlineData(1)]
    [InlineData(20261218)]
    public void Clean_SecretsAnywhereInAnyText_AreHidden(int seed)
    {
        var random = new Random(seed);
        for (var i = 0; i < 10_000; i++)
        {
            var (secret, wrapped) = Secret(random);
            var lines = $"{Words(random)}{wrapped}{Words(random)}".Split('\n');
            var key = new KeyBlock();
            var byLine = string.Join('\n', lines.Select(l => _redactor.CleanLine(l, key)));
            var whole = _redactor.Clean(string.Join('\n', lines));

            Assert.All((string[])[byLine, whole], clean =>
                Assert.All(secret, s =>
                    Assert.False(
                        clean.Contains(s, StringComparison.Ordinal),
                        $"\"{s}\" is left of \"{string.Join('\n', lines)}\": \"{clean}\""
                    )
                )
            );
            Assert.Equal(whole, _redactor.Clean(whole));
        }
    }

    private const string Body = "MIIEpAIBAAKCAQEAx7yJ0Zk3Jm1lq9Yv5o2bT8sWc4dE6fG7hI8jK9lM0nO1pQ2r";

    private (string[] Secret, string Text) Secret(Random random)
    {
        string Value(int length, string letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789") =>
            new([.. Enumerable.Range(0, length).Select(_ => letters[random.Next(letters.Length)])]);
        const string Small = "abcdefghijklmnopqrstuvwxyz0123456789";
        var value = Value(random.Next(12, 40)) + "7";
        switch (random.Next(9))
        {
            case 0:
                var body = Enumerable.Range(0, random.Next(1, 30)).Select(_ => Value(64)).Append(Value(random.Next(8, 64))).ToArray();
                var kind = (string[])["", "RSA ", "EC ", "OPENSSH ", "ENCRYPTED "];
                var label = kind[random.Next(kind.Length)] + "PRIVATE KEY-----";
                var indent = new string(' ', random.Next(5));
                var end = random.Next(2) == 0 ? "\n" : "\r\n";
                return (
                    body,
                    $"\n{indent}-----BEGIN {label}{end}{string.Concat(body.Select(b => indent + b + end))}{indent}-----END {label}\n"
                );
            case 1:
                return ([value], $"Authorization: Bearer {value} ");
            case 2:
                return ([value], $"eyJ{Value(20)}.eyJ{Value(30)}.{value} ");
            case 3:
                return ([value], $"\n  token: {value}\n");
            case 4:
                return ([value], $"\n  client-key-data: {value}==\n");
            case 5:
                return ([value], $" Host=a;Password={value};User=b ");
            case 6:
                var token = Value(16, Small);
                return ([token], $" {Value(6, Small)}.{token} ");
            case 7:
                return ([value], $" \"password\":\"{value}\" ");
            default:
                var known = Value(random.Next(4, 20)) + "!";
                _redactor.Add(known);
                return ([known], known);
        }
    }

    private static string Words(Random random)
    {
        string[] words =
        [
            "kubelet",
            "is",
            "Ready",
            "10.0.0.1:6443",
            "=",
            "{",
            "\"",
            "'",
            ";",
            "error:",
            "token",
            "password",
            "-----",
            "a/b",
            "\n",
            "[redacted]",
            ",",
        ];
        return string.Concat(Enumerable.Range(0, random.Next(8)).Select(_ => words[random.Next(words.Length)] + " "));
    }
}
