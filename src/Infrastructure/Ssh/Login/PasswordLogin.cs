using Renci.SshNet;
using Renci.SshNet.Common;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Logs in with a password, alone or besides a private key (AuthenticationMethods). It uses the method "password", or
/// "keyboard-interactive" if the server supports only that.
/// </summary>
internal sealed class PasswordLogin
{
    private readonly string? _password;
    private readonly KeyLogin? _key;
    private readonly Action<Session> _onSession;
    private bool _isRejected;

    private PasswordLogin(string? password, KeyLogin? key, Action<Session> onSession) =>
        (_password, _key, _onSession) = (password, key, onSession);

    /// <param name="password">The password, or null if only a private key is stored.</param>
    /// <param name="key">The login with the private key, or null if only a password is stored.</param>
    /// <param name="onSession">Receives SSH.NET's session before each attempt.</param>
    public static AuthenticationMethod[] Methods(string user, string? password, KeyLogin? key, Action<Session> onSession)
    {
        var login = new PasswordLogin(password, key, onSession);
        var plain = new PasswordAuthenticationMethod(user, password ?? "");
        plain.PasswordExpired += (_, _) =>
            throw new LoginRefusedException(SshMessages.PasswordExpired(key is null ? SshMessages.AlsoInCredential : ""));
        var keyboard = new KeyboardInteractiveAuthenticationMethod(user);
        keyboard.AuthenticationPrompt += (_, e) =>
        {
            foreach (var prompt in e.Prompts)
            {
                prompt.Response = login.Respond(prompt);
            }
        };
        return [new Once(plain, login), new Once(keyboard, login)];
    }

    private string Respond(AuthenticationPrompt prompt) =>
        OneTimeCodeException.IsPrompt(prompt.Request) ? throw new OneTimeCodeException(prompt.Request)
        : prompt.IsEchoed ? ""
        : _password ?? throw new LoginRefusedException(SshMessages.SecondMethodMissing);

    private AuthenticationResult Try(AuthenticationMethod method, Session session)
    {
        // Account locks count every attempt, so a rejected password is not tried with the other method as well. It does not replace a
        // rejected key either.
        if (_isRejected || _key is { IsRejected: true })
        {
            return AuthenticationResult.Failure;
        }

        if (_password is null && method is PasswordAuthenticationMethod)
        {
            throw new LoginRefusedException(SshMessages.SecondMethodMissing);
        }

        _onSession(session);
        var result = method.Authenticate(session);
        _isRejected = result == AuthenticationResult.Failure;
        return _isRejected && _key is not null ? throw new LoginRefusedException(SshMessages.SecondMethodRefused) : result;
    }

    private sealed class Once(AuthenticationMethod inner, PasswordLogin login) : AuthenticationMethod(inner.Username)
    {
        public override string Name => inner.Name;

        public override AuthenticationResult Authenticate(Session session)
        {
            var result = login.Try(inner, session);
            AllowedAuthentications = inner.AllowedAuthentications;
            return result;
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                inner.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
