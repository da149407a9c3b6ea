using ClusterPanel.Core.Changes;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class LeavingMembersTests
{
    [Theory]
    [InlineData("h2", false)]
    [InlineData("h4", true)]
    public void Without_MasterOrWorker_RemembersThatAMasterHasLeft(string leaving, bool keptMasters)
    {
        var spec = Samples.Spec() with { HasKeptMasters = true };

        var without = LeavingMembers.Without(spec, [.. spec.Members.Where(m => m.HostName == leaving)], []);

        Assert.Equal(keptMasters, without.HasKeptMasters);
    }
}
