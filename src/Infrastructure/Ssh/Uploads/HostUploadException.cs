using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>The host reported an error during an upload.</summary>
internal sealed class HostUploadException(string hostName, Message message, FailureKind kind) : HostException(hostName, message)
{
    public override FailureKind Kind => kind;
}
