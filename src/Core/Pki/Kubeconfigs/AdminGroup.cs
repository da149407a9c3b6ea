using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// The group in the certificate of <c>admin.conf</c>. Kubernetes cannot revoke a certificate, so a revocation moves the rights to a new
/// group. Its name has the time of that revocation, so that panel and masters agree on the newest without any record.
/// </summary>
public static partial class AdminGroup
{
    /// <summary>The user in every <c>admin.conf</c>.</summary>
    public const string User = "kubernetes-admin";

    /// <summary>The group from Kubernetes 1.29 on, and the name of the binding that gives it its rights.</summary>
    public const string OfKubeadm = "kubeadm:cluster-admins";

    /// <summary>The group before Kubernetes 1.29. API servers allow it everything, without looking at any binding.</summary>
    public const string Irrevocable = "system:masters";

    private const string Prefix = "clusterpanel:admins:";
    private const string TimeFormat = "yyyyMMddHHmmss";

    /// <summary>The group of the revocation that was requested at this time.</summary>
    public static string Since(DateTimeOffset time) => Prefix + time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture);

    /// <summary>The group of the latest revocation among these, or null if none comes from a revocation.</summary>
    public static string? Newest(params IEnumerable<string?> groups) =>
        groups.Where(group => group is not null && Pattern().IsMatch(group)).Max(StringComparer.Ordinal);

    /// <summary>When the revocation that has made a group was requested, or null for any other group.</summary>
    public static DateTimeOffset? TimeOf(string? group)
    {
        var digits = Newest(group)?[Prefix.Length..];
        var isTime = DateTimeOffset.TryParseExact(
            digits,
            TimeFormat,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        );
        return isTime ? time : null;
    }

    /// <summary>True for a subject of a binding that gives rights to an <c>admin.conf</c> from before the current group.</summary>
    public static bool IsRevoked(BindingSubject subject, string current) =>
        subject switch
        {
            { Kind: BindingSubject.User } => subject.Name == User,
            { Kind: BindingSubject.Group } => subject.Name != current && (subject.Name == OfKubeadm || Pattern().IsMatch(subject.Name)),
            _ => false,
        };

    [GeneratedRegex($@"^{Prefix}[0-9]{{14}}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Pattern();
}
