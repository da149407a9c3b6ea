using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Tests.Etcd;

public sealed class MasterCountTests
{
    [Theory]
    [InlineData(0, null)]
    [InlineData(
        1,
        "One master: if it fails, the cluster's API is unavailable. Three masters tolerate the loss of one, five the loss of two."
    )]
    [InlineData(2, "Two masters tolerate no loss, because etcd needs both. Add a third one.")]
    [InlineData(3, null)]
    [InlineData(4, "4 masters tolerate no more losses than 3. Choose an odd number.")]
    [InlineData(5, null)]
    public void Advice_EachNumber_SaysWhatItMeans(int masters, string? expected) => Assert.Equal(expected, MasterCount.Advice(masters));
}
