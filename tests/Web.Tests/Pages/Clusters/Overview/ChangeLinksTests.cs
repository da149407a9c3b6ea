using Bunit;
using ClusterPanel.Web.Components.Pages.Clusters;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class ChangeLinksTests : WebTestContext
{
    [Fact]
    public void Panel_PagesThatNameIt_AreLinkedInTheOrderOfTheirKinds()
    {
        var id = Guid.NewGuid();

        var links = Render<ChangeLinks>(p => p.Add(c => c.Panel, typeof(EtcdPanel)).Add(c => c.ClusterId, id)).FindAll("a");

        Assert.Equal(
            [("Free space in etcd", $"/clusters/{id}/etcd/free-space"), ("Change etcd's quota", $"/clusters/{id}/etcd/quota")],
            links.Select(l => (l.TextContent.Trim(), l.GetAttribute("href")!))
        );
    }
}
