using Renci.SshNet;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Logs in with a private key. SSH.NET gives its session only to authentication methods.</summary>
internal sealed class KeyLogin(string user, IPrivateKeySource key, Action<Session> onSession) : PrivateKeyAuthenticationMethod(user, key)
{
    /// <summary>True if the host does not accept the key.</summary>
    public bool IsRejected { get; private set; }

    public override AuthenticationResult Authenticate(Session session)
    {
        onSession(session);
        var result = base.Authenticate(session);
        IsRejected = result == AuthenticationResult.Failure;
        return result;
    }
}
