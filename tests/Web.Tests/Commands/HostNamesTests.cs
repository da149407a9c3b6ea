using ClusterPanel.Web.Api.Contracts;
using ClusterPanel.Web.Commands;

namespace ClusterPanel.Web.Tests.Commands;

public sealed class HostNamesTests
{
    private readonly HostNames _names = new([
        Host("host-10-0-0-1", "alder"),
        Host("host-10-0-0-1-2222", "birch"),
        Host("host-fd00--1", "cedar"),
        Host("host-10-0-0-2", "twin"),
        Host("host-10-0-0-3", "twin"),
        Host("host-10-0-0-4", "chosen"),
        Host("chosen", "chosen"),
        Host("host-10-0-0-5", null),
    ]);

    [Theory]
    [InlineData("Join (host-10-0-0-1, host-10-0-0-1-2222, host-fd00--1)", "Join (alder, birch, cedar)")]
    [InlineData("host-10-0-0-1: It failed on host-10-0-0-1.", "alder: It failed on alder.")]
    public void Show_GeneratedName_IsTheHostname(string text, string shown) => Assert.Equal(shown, _names.Show(text));

    [Theory]
    [InlineData("host-10-0-0-11 host-10-0-0-5")]
    [InlineData("host-10-0-0-2 host-10-0-0-3 host-10-0-0-4")]
    [InlineData("join-host-10-0-0-1 /run/host-10-0-0-1 host-10-0-0-1.log")]
    [InlineData("Confirm with --accept 'unread:host-10-0-0-1'.")]
    public void Show_UnknownOrSharedOrPartOfAnotherName_Stays(string text) => Assert.Equal(text, _names.Show(text));

    [Theory]
    [InlineData("alder", "host-10-0-0-1")]
    [InlineData("host-10-0-0-1", "host-10-0-0-1")]
    [InlineData("chosen", "chosen")]
    public void InApi_EitherName_IsThatOfTheApi(string typed, string name) => Assert.Equal(name, _names.InApi(typed));

    private static HostAnswer Host(string name, string? shown) =>
        new(Guid.NewGuid(), name, "192.0.2.1", 22, null, default, null, null, null, null, null, null, null, null, [], null, [], shown);
}
