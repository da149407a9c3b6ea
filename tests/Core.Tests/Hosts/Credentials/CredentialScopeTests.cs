using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class CredentialScopeTests
{
    [Theory]
    [InlineData("10.0.0.7", "10.0.0.7", 22, true)]
    [InlineData("10.0.0.7", "10.0.0.8", 22, false)]
    [InlineData("10.0.0.0/24", "10.0.0.200", 22, true)]
    [InlineData("10.0.0.9/24", "10.0.0.200", 22, true)]
    [InlineData("10.0.0.0/24", "10.0.1.1", 22, false)]
    [InlineData("10.0.0.0/20", "10.0.15.1", 22, true)]
    [InlineData("10.0.0.0/20", "10.0.16.1", 22, false)]
    [InlineData("0.0.0.0/0", "192.0.2.1", 22, true)]
    [InlineData("0.0.0.0/0", "fd00::1", 22, false)]
    [InlineData("fd00::/64", "fd00::1", 22, true)]
    [InlineData("fd00:0:0::1", "fd00::1", 22, true)]
    [InlineData("10.0.0.0/24", "web1.example.org", 22, false)]
    [InlineData("web1.example.org", "WEB1.example.org", 22, true)]
    [InlineData("*.example.org", "web1.example.org", 22, true)]
    [InlineData("*.example.org", "example.org", 22, false)]
    [InlineData("*.example.org", "evil-example.org", 22, false)]
    [InlineData("10.0.0.0/24", "10.0.0.7", 222, true)]
    [InlineData("10.0.0.0/24", "10.0.0.7", 2222, false)]
    [InlineData("10.0.0.0/24:2222", "10.0.0.7", 2222, true)]
    [InlineData("10.0.0.0/24:2222", "10.0.0.7", 22, false)]
    [InlineData("[fd00::/64]:2222", "fd00::7", 2222, true)]
    [InlineData("web1:2222", "web1", 2222, true)]
    [InlineData("192.0.2.1 10.0.0.7\n10.0.0.8", "10.0.0.8", 22, true)]
    [InlineData("", "10.0.0.7", 22, false)]
    public void Covers_AddressAndPort_AsWritten(string scope, string address, int port, bool covered) =>
        Assert.Equal(covered, CredentialScope.Parse(scope).Covers(address, port));

    [Theory]
    [InlineData("10.0.0.0/33")]
    [InlineData("10.0.0/24")]
    [InlineData("fd00::/129")]
    [InlineData("10.0.0.1:0")]
    [InlineData("10.0.0.1:65536")]
    [InlineData("*")]
    [InlineData("web*.example.org")]
    [InlineData("example.org/24")]
    [InlineData("http://10.0.0.1")]
    [InlineData("[fd00::1]")]
    [InlineData("10.0.0.1\0")]
    public void Parse_InvalidPlace_NamesTheField(string text) =>
        Assert.Equal("scope", Assert.Single(Assert.Throws<InvalidInputException>(() => CredentialScope.Parse(text)).Errors).Field);

    // In a whole network, an Operator's own machine would receive the stored password.
    [Fact]
    public void With_FirstHosts_ContainsTheirAddressesOnly()
    {
        var scope = CredentialScope.None.With([
            ("10.0.0.11", 22),
            ("10.0.0.13", 2222),
            ("10.0.0.11", 22),
            ("web1.example.org", 22),
            ("fd00::8", 2222),
        ]);

        Assert.Equal("10.0.0.11, 10.0.0.13:2222, web1.example.org, [fd00::8]:2222", scope.Text);
        Assert.False(scope.Covers("10.0.0.12", 22));
        Assert.False(scope.Covers("10.0.0.12", 2222));
    }

    [Fact]
    public void Stored_Text_ReturnsTheSameScope()
    {
        var scope = CredentialScope.Parse("10.0.0.0/24;web1:2222");

        Assert.Equal(scope, CredentialScope.Stored(scope.Text));
        Assert.Equal(["10.0.0.0/24", "web1:2222"], scope.Places);
    }
}
