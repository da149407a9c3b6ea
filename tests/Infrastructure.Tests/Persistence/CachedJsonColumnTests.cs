using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class CachedJsonColumnTests
{
    [Fact]
    public void Read_SameAndChangedText_ParsesOnlyTheChangedOne()
    {
        var (key, changed) = (new HostKey("ssh-ed25519", "SHA256:first"), new HostKey("ssh-ed25519", "SHA256:second"));

        var read = ((HostKey[])[key, key, changed]).Select(k => CachedJsonColumn<HostKey>.Read(JsonColumn<HostKey>.Write(k))).ToList();

        Assert.Equal([key, key, changed], read);
        Assert.Same(read[0], read[1]);
    }
}
