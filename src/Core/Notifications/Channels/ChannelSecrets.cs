using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Core.Notifications;

/// <summary>The secrets of a channel. In a change, null or empty stands for the stored one.</summary>
/// <param name="Url">The webhook's URL. Whoever knows it can post.</param>
/// <param name="Secret">What requests are signed with.</param>
/// <param name="Password">The password of the SMTP user.</param>
public sealed record ChannelSecrets(string? Url = null, string? Secret = null, string? Password = null)
{
    private const string KeyPrefix = "whsec_";

    /// <summary>A secret in the form of Standard Webhooks.</summary>
    public static string NewSecret() => KeyPrefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>The key of a secret in that form, which is empty if it is malformed. Any other text is its own key.</summary>
    public static byte[] KeyOf(string secret) =>
        !secret.StartsWith(KeyPrefix, StringComparison.Ordinal) ? Encoding.UTF8.GetBytes(secret)
        : Base64.IsValid(secret.AsSpan(KeyPrefix.Length)) ? Convert.FromBase64String(secret[KeyPrefix.Length..])
        : [];

    /// <summary>Does not contain the secrets.</summary>
    public override string ToString() => nameof(ChannelSecrets);
}
