using System.Reflection;
using Xunit.v3;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Marks tests that run only with <c>./test --full</c>, or by name. By its trait, ./test starts no process for them.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class SlowAttribute : BeforeAfterTestAttribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Slow", "yes")];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        Assert.SkipWhen(Scenario.NotFull is not null, Scenario.NotFull ?? "");
}
