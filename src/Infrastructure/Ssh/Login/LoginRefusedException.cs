using ClusterPanel.Core;
using Renci.SshNet.Common;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Ends a login inside SSH.NET for a reason that the panel knows.</summary>
internal sealed class LoginRefusedException(Message reason) : SshAuthenticationException(reason.English), IExplained
{
    public Message Reason => reason;
}
