using System.Net;
using System.Net.NetworkInformation;
using ClusterPanel.Builder.Sources;

namespace ClusterPanel.Builder.Tests;

/// <summary>Addresses as numbers, without connections.</summary>
public sealed class AddressGuardTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("127.8.8.8")]
    [InlineData("0.0.0.0")]
    [InlineData("169.254.169.254")]
    [InlineData("169.254.1.1")]
    [InlineData("100.100.100.200")]
    [InlineData("168.63.129.16")]
    [InlineData("224.0.0.1")]
    [InlineData("255.255.255.255")]
    [InlineData("::1")]
    [InlineData("::")]
    [InlineData("fe80::1")]
    [InlineData("ff02::1")]
    [InlineData("fd00:ec2::254")]
    [InlineData("::ffff:127.0.0.1")]
    [InlineData("::ffff:169.254.169.254")]
    [InlineData("::169.254.169.254")]
    [InlineData("64:ff9b::7f00:1")]
    [InlineData("2002:7f00:1::")]
    public void IsClosed_OwnServerLinkLocalOrMetadata_IsTrue(string address) =>
        Assert.True(AddressGuard.IsClosed(IPAddress.Parse(address)));

    [Theory]
    [InlineData("10.0.0.5")]
    [InlineData("192.168.1.10")]
    [InlineData("172.16.0.1")]
    [InlineData("192.0.2.7")]
    [InlineData("fd12:3456::1")]
    [InlineData("2001:db8::1")]
    [InlineData("::ffff:10.0.0.5")]
    [InlineData("64:ff9b::a00:5")]
    public void IsClosed_AnyOther_IsFalse(string address) => Assert.False(AddressGuard.IsClosed(IPAddress.Parse(address)));

    [Fact]
    public void IsClosed_AddressOfAnInterfaceOfThisMachine_IsTrue() =>
        Assert.All(NetworkInterface.GetAllNetworkInterfaces().SelectMany(n => n.GetIPProperties().UnicastAddresses), a =>
            Assert.True(AddressGuard.IsClosed(a.Address))
        );

    [Fact]
    public void IsAllowed_NamedServer_OnlyThatPort()
    {
        var guard = new AddressGuard(["Localhost:8081", "mirror"]);

        Assert.True(guard.IsAllowed("localhost", 8081));
        Assert.False(guard.IsAllowed("localhost", 8080));
        Assert.True(guard.IsAllowed("mirror", 443));
    }
}
