using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Etcd;

/// <summary>An active alarm of etcd. Until it is disarmed, the members reject writes but still respond.</summary>
/// <param name="Name">Name of the alarm in etcd's API.</param>
/// <param name="MemberId">ID of the affected member in hexadecimal. Empty if it is unknown.</param>
public sealed partial record EtcdAlarm(string Name, string MemberId)
{
    /// <summary>The database of a member has reached its quota.</summary>
    public const string NoSpace = "NOSPACE";

    /// <summary>The data of a member differs from that of the others.</summary>
    public const string Corrupt = "CORRUPT";

    /// <summary>True if the alarm affects the member, or if the affected member is unknown.</summary>
    public bool IsAbout(EtcdMember member) => MemberId.Length == 0 || MemberId == member.Id;

    /// <summary>The maximum length of a member's error message.</summary>
    internal const int LongestError = 4096;

    private const string HealthErrorPrefix = "Active Alarm(s):";

    /// <summary>
    /// The alarms in the error of an endpoint that <c>etcdctl endpoint health</c> reports as unhealthy. Since 3.5, etcdctl checks the
    /// alarms after the member has responded to a read that needs a quorum. Empty for every other error.
    /// </summary>
    /// <param name="error">The error message.</param>
    internal static IReadOnlyList<EtcdAlarm> ParseHealthError(string error) =>
        error.StartsWith(HealthErrorPrefix, StringComparison.Ordinal)
            ?
            [
                .. error[HealthErrorPrefix.Length..]
                    .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                    .Distinct()
                    .Select(name => new EtcdAlarm(name, "")),
            ]
            : [];

    /// <summary>The alarms in the <c>errors</c> of a member's status, or in the output of <c>etcdctl alarm list</c>.</summary>
    /// <param name="lines">Lines such as "memberID:171 alarm:NOSPACE". Others are ignored.</param>
    internal static IReadOnlyList<EtcdAlarm> ParseLines(IEnumerable<string> lines) =>
        [
            .. lines
                .Select(l => Line().Match(l))
                .Where(m => m.Success)
                .Select(m => new EtcdAlarm(m.Groups["name"].Value, Hexadecimal(m.Groups["id"].Value)))
                .Distinct(),
        ];

    private static string Hexadecimal(string id) =>
        ulong.TryParse(id, CultureInfo.InvariantCulture, out var number) && number > 0
            ? number.ToString("x", CultureInfo.InvariantCulture)
            : "";

    // Protobuf's text format omits the member ID if it is zero, and separates fields with one or two blanks.
    [GeneratedRegex(@"^\s*(?:memberID:\s*(?<id>[0-9]{1,20})\s+)?alarm:\s*(?<name>[A-Z_]{1,40})\s*$", RegexOptions.CultureInvariant)]
    private static partial Regex Line();
}
