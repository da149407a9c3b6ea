using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Web.Tests.Hosting;

public sealed class PageConnectionTests
{
    // The framework's hub for pages is internal, and its limit is 32 KiB if nothing sets it.
    [Fact]
    public async Task Panel_LongestTextOfAField_IsNotTooLongForTheConnection()
    {
        await using var panel = new PanelHost();
        var hub = typeof(CircuitOptions).Assembly.GetType("Microsoft.AspNetCore.Components.Server.ComponentHub", throwOnError: true)!;
        var options = typeof(IOptions<>).MakeGenericType(typeof(HubOptions<>).MakeGenericType(hub));

        var limit = ((IOptions<HubOptions>)panel.Services.GetRequiredService(options)).Value.MaximumReceiveMessageSize;

        Assert.Equal<long?>(FieldBase.MaxMessageSize, limit);
    }
}
