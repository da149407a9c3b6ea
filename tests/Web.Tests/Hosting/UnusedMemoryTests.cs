using ClusterPanel.Web.Hosting;

namespace ClusterPanel.Web.Tests.Hosting;

public sealed class UnusedMemoryTests
{
    private const long MiB = 1024 * 1024;

    [Fact]
    public void IsDue_QuietAfterWork_OnceUntilTheHeapHasGrownAgain()
    {
        using var memory = new UnusedMemory(TimeProvider.System);

        Assert.False(memory.IsDue(2000 * MiB, 400 * MiB), "The panel works.");
        Assert.True(memory.IsDue(2100 * MiB, 400 * MiB));

        memory.Collected(80 * MiB);
        Assert.False(memory.IsDue(2200 * MiB, 90 * MiB), "There is little to return.");
        Assert.True(memory.IsDue(2300 * MiB, 200 * MiB));
    }
}
