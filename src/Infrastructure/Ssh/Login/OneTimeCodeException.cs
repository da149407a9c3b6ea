using System.Text.RegularExpressions;
using Renci.SshNet.Common;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>The host asks for a one-time code. Its prompt must not be answered with the password.</summary>
internal sealed partial class OneTimeCodeException(string prompt) : SshAuthenticationException("The host asks for a one-time code.")
{
    /// <summary>The host's words, which may contain a secret.</summary>
    public string Prompt { get; } = prompt.Trim();

    /// <summary>
    /// True for the prompts of Google Authenticator, OATH, Duo, RSA, YubiKey and sssd. All others ask for the password, in any language.
    /// sssd accepts the password as "Second Factor (optional)", too.
    /// </summary>
    public static bool IsPrompt(string prompt) => Pattern().IsMatch(prompt);

    [GeneratedRegex(
        @"\b(verification code|security code|one[- ]time|t?otp|passcode|token(code)?|authenticator|yubikey)\b|second factor *:|验证码|动态|一次性",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex Pattern();
}
