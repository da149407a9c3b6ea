using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class KnownHostsTests
{
    private const string Key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB";
    private const string OtherKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgIC";
    private const string EcdsaKey =
        "ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABB"
        + "BAUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQU=";

    private const string Sample = $"""
        # of the old rack
        10.0.0.11,web1 {EcdsaKey} root@web1
        |1|AAECAwQFBgcICQoLDA0ODxAREhM=|/n6gX5eBo2r9h6rkGfeCHgnGfRg= {Key}
        @revoked * {OtherKey}
        @cert-authority *.example.org {Key}
        *.example.org,!db.example.org {Key}
        """;

    private static readonly HostKey First = new("ssh-ed25519", "SHA256:RXm/ruZ0eTzRXKwi1AQEDynB0VgHQ2ac9KPSFdf/YnA");
    private static readonly HostKey Second = new("ssh-ed25519", "SHA256:baqJQcVDEweKmw1OiZxGooCG2MGxYtwsQQzzOstxmiA");
    private static readonly HostKey Ecdsa = new("ecdsa-sha2-nistp256", "SHA256:3lodz30AflxsL4RkRXRYFoc79zjWbRMpLy+7TJckfus");

    [Theory]
    [InlineData("10.0.0.11", "10.0.0.11", 22)]
    [InlineData("10.0.0.12,10.0.0.11", "10.0.0.11", 22)]
    [InlineData("[10.0.0.11]:2222", "10.0.0.11", 2222)]
    [InlineData("Web1.Example.org", "web1.example.ORG", 22)]
    [InlineData("10.0.0.*", "10.0.0.11", 22)]
    [InlineData("10.0.0.1?", "10.0.0.11", 22)]
    [InlineData("|1|AAECAwQFBgcICQoLDA0ODxAREhM=|/n6gX5eBo2r9h6rkGfeCHgnGfRg=", "10.0.0.11", 22)]
    [InlineData("|1|AAECAwQFBgcICQoLDA0ODxAREhM=|1d6AiUdS8FekpVArqTFg/G5K8sI=", "10.0.0.11", 2222)]
    [InlineData("h1", "10.0.0.11", 22)]
    public void KeysOf_LineOfTheHost_HasItsKey(string names, string address, int port) =>
        Assert.Equal([First], KnownHosts.Parse($"\uFEFF{names}\t{Key} a comment\r\n").KeysOf(Host(address, port)));

    [Theory]
    [InlineData("10.0.0.11", "10.0.0.11", 2222)]
    [InlineData("[10.0.0.11]:2222", "10.0.0.11", 22)]
    [InlineData("10.0.0.1", "10.0.0.11", 22)]
    [InlineData("10.0.0.*,!10.0.0.11", "10.0.0.11", 22)]
    [InlineData("|1|AAECAwQFBgcICQoLDA0ODxAREhM=|/n6gX5eBo2r9h6rkGfeCHgnGfRg=", "10.0.0.12", 22)]
    [InlineData("|1|x|y", "10.0.0.11", 22)]
    public void KeysOf_LineOfAnotherHost_HasNone(string names, string address, int port) =>
        Assert.Empty(KnownHosts.Parse($"{names} {Key}").KeysOf(Host(address, port)));

    [Fact]
    public void KeysOf_SeveralTypes_PrefersEd25519AndOmitsRevokedKeys()
    {
        var known = KnownHosts.Parse($"{Sample}\n10.0.0.11 {OtherKey}");

        Assert.Equal([First, Ecdsa], known.KeysOf(Host("10.0.0.11")));
        Assert.True(known.IsRevoked(Second));
        Assert.Empty(known.KeysOf(Host("db.example.org")));
    }

    [Fact]
    public void KeysOf_AnotherHostHasItsName_TrustsTheAddress() =>
        Assert.Equal([First], KnownHosts.Parse($"h1 {EcdsaKey}\n10.0.0.11 {Key}").KeysOf(Host("10.0.0.11")));

    [Theory]
    [InlineData("")]
    [InlineData("# nothing")]
    [InlineData("10.0.0.11")]
    [InlineData("10.0.0.11 ssh-rsa AAAAC3NzaC1lZDI1NTE5AAAAIAEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB")]
    [InlineData("10.0.0.11 ssh-ed25519 AAAA")]
    [InlineData("10.0.0.11 1024 35 14532")]
    [InlineData("@cert-authority * " + Key)]
    public void Parse_NoHostKey_NamesTheField(string text) =>
        Assert.Equal("knownHosts", Assert.Single(Assert.Throws<InvalidInputException>(() => KnownHosts.Parse(text)).Errors).Field);

    [Fact]
    public void Parse_AnyText_GivesKeysOrNamesTheField() => Mutations.Check([Sample], text =>
        {
            try
            {
                return KnownHosts.Parse(text).KeysOf(Host("10.0.0.11"));
            }
            catch (InvalidInputException e)
            {
                return e.Errors[0].Field;
            }
        });

    private static Host Host(string address, int port = 22) =>
        new()
        {
            Name = "h1",
            Address = address,
            Port = port,
            CredentialId = Guid.Empty,
        };
}
