using System.Net.Sockets;
using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Renci.SshNet.Common;
using Renci.SshNet.Messages.Transport;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Turns errors of SSH.NET and the network into sentences for operators. An exception of SSH.NET can quote the host, which may know its
/// credential's secrets. The quote is therefore cleaned, and the exception is not kept as the inner one.
/// </summary>
internal static class SshFailures
{
    /// <summary>True if a login may succeed seconds later: an overloaded sshd closes new connections.</summary>
    public static bool HungUpEarly(Exception e) =>
        e switch
        {
            SshConnectionException c => c.DisconnectReason == DisconnectReason.ConnectionLost,
            SocketException s => s.SocketErrorCode is SocketError.ConnectionReset or SocketError.ConnectionAborted,
            _ => false,
        };

    /// <summary>
    /// True if the host rejected the password or key. With <c>MaxAuthTries 1</c>, sshd disconnects then, with the code of a protocol error.
    /// </summary>
    public static bool IsRejection(Exception e) =>
        e is SshAuthenticationException || e.Message.Contains("Too many authentication failures", StringComparison.Ordinal);

    /// <summary>True if the connection caused the exception, and not the caller's own code.</summary>
    public static bool IsLink(Exception e) =>
        e is SshException or SocketException or ObjectDisposedException or InvalidOperationException or ProxyException;

    /// <summary>True if the host responded and refused a channel, because it has no free session (MaxSessions).</summary>
    public static bool IsRefusal(Exception e) => e is SshException and not (SshConnectionException or SshOperationTimeoutException);

    /// <summary>Explains why no connection was established. <paramref name="redactor"/> cleans the host's own words.</summary>
    public static HostException Dial(string name, string endpoint, Exception e, TimeSpan waited, Redactor redactor) =>
        e switch
        {
            SocketException { SocketErrorCode: SocketError.ConnectionRefused } => new HostUnreachableException(
                name,
                SshMessages.ConnectionRefused(name, endpoint),
                e
            ),
            SocketException { SocketErrorCode: SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain } =>
                new HostUnreachableException(name, SshMessages.NameNotResolved(endpoint, name), e),
            SocketException { SocketErrorCode: SocketError.NetworkUnreachable or SocketError.HostUnreachable } =>
                new HostUnreachableException(name, SshMessages.NoRoute(name, endpoint), e),
            SocketException { SocketErrorCode: SocketError.TimedOut } or SshOperationTimeoutException or TimeoutException =>
                new HostUnreachableException(name, SshMessages.ConnectionTimedOut(name, endpoint, waited.TotalSeconds), e),
            SshConnectionException { DisconnectReason: DisconnectReason.KeyExchangeFailed } => new HostUnreachableException(
                name,
                SshMessages.NoCommonAlgorithm(name, endpoint, redactor.Clean(e.Message)),
                responded: true
            ),
            SshConnectionException { DisconnectReason: DisconnectReason.ProtocolError } => OtherProgram(name, endpoint),
            _ => new HostUnreachableException(
                name,
                SshMessages.ConnectionFailed(name, endpoint, redactor.Clean(e.Message)),
                responded: e is SshException
            ),
        };

    /// <summary>Explains why a host hung up several times before its greeting.</summary>
    public static HostUnreachableException HungUp(string name, string endpoint, Greeting greeting) =>
        greeting.IsOtherProgram ? OtherProgram(name, endpoint)
        : greeting.IsBusy ? new HostUnreachableException(name, SshMessages.ServerBusy(name, endpoint, greeting.FirstLine), responded: true)
        : new HostUnreachableException(name, SshMessages.ServerHangsUp(name, endpoint), responded: true);

    private static HostUnreachableException OtherProgram(string name, string endpoint) =>
        new(name, SshMessages.NoSshServer(endpoint, name), responded: true);

    /// <summary>Explains why the host rejected the login.</summary>
    public static HostAuthenticationException Login(SshLogin login, Exception e, string notice)
    {
        var method = login.Kind == CredentialKind.Password ? SshMessages.Password : SshMessages.PrivateKey;
        var cause =
            e is OneTimeCodeException code ? SshMessages.OneTimeCodeRequired(InputText.Shown(login.Redactor.Clean(code.Prompt)))
            : e is LoginRefusedException refused ? refused.Reason
            : AccountRefusals.Find(login, e.Message + notice) is { } refusal ? refusal
            : e.Message.Contains("No suitable authentication method", StringComparison.Ordinal) ? SshMessages.MethodRefused(method)
            : login.Kind == CredentialKind.Password ? SshMessages.CheckPassword
            : SshMessages.CheckPublicKey;
        return new HostAuthenticationException(
            login.HostName,
            SshMessages.LoginRefused(login.HostName, login.User, method, login.CredentialName, cause)
        );
    }

    /// <summary>Explains why the host closed the connection during the login. It may have said so in a notice.</summary>
    public static HostException Closed(SshLogin login, string notice) =>
        AccountRefusals.Find(login, notice) is { } cause
            ? new HostAuthenticationException(login.HostName, SshMessages.AccountRefused(login.HostName, login.User, cause))
            : new HostUnreachableException(
                login.HostName,
                AccountRefusals.AreTemporary(notice)
                    ? SshMessages.HostStarting(login.HostName, login.User)
                    : SshMessages.ClosedDuringLogin(login.HostName, login.User),
                responded: true
            );

    /// <summary>The connection was lost while a command ran.</summary>
    public static HostUnreachableException Lost(string name, Message summary) =>
        new(name, SshMessages.ConnectionLostInCommand(name, summary), responded: true);
}
