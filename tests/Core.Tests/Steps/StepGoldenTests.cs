using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class StepGoldenTests
{
    [Fact]
    public void Files_OfAllSteps_CoverEveryStep() =>
        Assert.Equal(AllSteps.Catalog.Keys.Order(), PlannedTexts.Files().Select(f => f.Stage.Step).Distinct().Order());

    [Fact]
    public void Commands_OfOneStageHost_HaveUniqueKeysAndADescription()
    {
        foreach (var (_, _, host) in PlannedTexts.Files())
        {
            Assert.Equal(host.Commands.Count, host.Commands.Select(c => c.Key).Distinct().Count());
            Assert.All(host.Commands, c => Assert.False(string.IsNullOrWhiteSpace(c.Sentence.English)));
            Assert.All(host.Commands.Where(c => c.Kind != CommandKind.Upload), c => Assert.NotEqual("", c.Script));
        }
    }
}
