using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>A test has failed. Its message is the whole result, because no command has failed.</summary>
internal sealed class TestFailedException(string hostName, Message what) : HostException(hostName, what)
{
    public override FailureKind Kind => FailureKind.Permanent;
}
