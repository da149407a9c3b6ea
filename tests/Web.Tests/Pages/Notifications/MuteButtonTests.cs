using Bunit;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Web.Components.Pages.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class MuteButtonTests : WebTestContext
{
    [Theory]
    [InlineData(Role.Viewer, 0)]
    [InlineData(Role.Operator, 1)]
    public async Task Button_ClusterIsMuted_EverybodySeesItAndOperatorsCanEndIt(Role role, int buttons)
    {
        var cluster = await AddReadyClusterAsync();
        await Services.GetRequiredService<MuteService>().MuteAsync(cluster.Id, 60, Token);
        Access.Role = role;
        Authorization.SetRoles($"{role}");

        var button = Render<MuteButton>(p => p.Add(b => b.ClusterId, cluster.Id));

        Assert.Contains("Muted until", button.Markup, StringComparison.Ordinal);
        Assert.Equal(buttons, button.FindAll("button").Count);
    }
}
