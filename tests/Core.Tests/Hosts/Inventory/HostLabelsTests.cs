using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class HostLabelsTests
{
    [Theory]
    [InlineData("", "rack1, gpu", null, "gpu, rack1")]
    [InlineData("gpu, rack1", "RACK1,,  db ", "GPU", "db, rack1")]
    [InlineData("gpu", null, "gpu, none", "")]
    public void Change_TypedLabels_AddsAndRemovesThem(string labels, string? add, string? remove, string changed) =>
        Assert.Equal(changed, HostLabels.Change(labels, add, remove));

    [Fact]
    public void Change_InvalidLabel_NamesTheField() =>
        Assert.Equal("add", Assert.Single(Assert.Throws<InvalidInputException>(() => HostLabels.Change("", "a\tb", null)).Errors).Field);
}
