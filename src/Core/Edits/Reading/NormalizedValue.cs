using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Edits;

/// <summary>Programs write a value in their own way: 5m as 5m0s, 0.5 CPUs as 500m, and a missing field with its default.</summary>
internal static partial class NormalizedValue
{
    // Defaults never change within an API version. To ask the API server for them, monitoring would have to send it changes as dry runs.
    private static readonly HashSet<string> Defaults =
    [
        .. """
            apiGroup=rbac.authorization.k8s.io apiVersion=v1 defaultMode=420 divisor=0 dnsPolicy=ClusterFirst failureThreshold=3
            hostNetwork=false imagePullPolicy=IfNotPresent initialDelaySeconds=0 internalTrafficPolicy=Cluster ipFamilyPolicy=SingleStack
            periodSeconds=10 progressDeadlineSeconds=600 protocol=TCP readOnly=false restartPolicy=Always revisionHistoryLimit=10
            schedulerName=default-scheduler scheme=HTTP sessionAffinity=None successThreshold=1 terminationGracePeriodSeconds=30
            terminationMessagePath=/dev/termination-log terminationMessagePolicy=File timeoutSeconds=1 type=ClusterIP
            spec.strategy.rollingUpdate.maxSurge=25% spec.strategy.rollingUpdate.maxUnavailable=25%
            spec.updateStrategy.rollingUpdate.maxSurge=0 spec.updateStrategy.rollingUpdate.maxUnavailable=1
            """.Split(' ', '\n'),
    ];

    /// <summary>A text that is equal for values that mean the same. Empty for those that mean nothing.</summary>
    public static string Of(IReadOnlyList<string> path, ConfigurationNode? node)
    {
        var key = path is [.., var last] ? last : "";
        // Without the field, kubelet has its default thresholds.
        if (key == "evictionHard" && node?.Fields?.Count == 0)
        {
            return "{}";
        }

        if (node?.Fields is { } fields)
        {
            var meanings = fields.Select(f => (f.Key, Meaning: Of([.. path, f.Key], f.Value))).Where(f => f.Meaning.Length > 0);
            return string.Concat(meanings.Select(f => $"{f.Key}({f.Meaning})").Order(StringComparer.Ordinal));
        }

        if (node?.Items is { } items)
        {
            var meanings = items.Select(i => $"[{i.Value ?? Of(path, i)}]");
            return string.Concat(items.Exists(i => i.Fields is null) ? meanings : meanings.Order(StringComparer.Ordinal));
        }

        var value = node?.Value?.Trim() ?? "";
        return node is null or { IsNull: true } || Defaults.Overlaps([$"{key}={value}", $"{string.Join('.', path)}={value}"]) ? ""
            // An empty label is a label.
            : path is [.., "labels" or "annotations" or "nodeSelector", _] ? "=" + value
            : path is [.., "limits" or "requests", _] ? Sum(Quantity().Match(value), QuantityUnit) ?? value
            : Sum(Duration().Match(value), Nanoseconds) ?? value;
    }

    private static string? Sum(Match match, Func<string, double> unit) =>
        match.Success
            ? match
                .Groups[1]
                .Captures.Zip(match.Groups[2].Captures, (n, u) => double.Parse(n.Value, CultureInfo.InvariantCulture) * unit(u.Value))
                .Sum()
                .ToString("0.###", CultureInfo.InvariantCulture)
            : null;

    private static double QuantityUnit(string unit) =>
        unit switch
        {
            "" => 1,
            "m" => 1e-3,
            _ => Math.Pow(unit.Length == 2 ? 1024 : 1000, "KMGT".IndexOf(char.ToUpperInvariant(unit[0])) + 1),
        };

    private static double Nanoseconds(string unit) =>
        unit switch
        {
            "h" => 3600e9,
            "m" => 60e9,
            "s" => 1e9,
            _ => 1e6,
        };

    [GeneratedRegex(@"^([0-9]{1,15}(?:\.[0-9]{1,9})?)(m|k|[KMGT]i?|)\z", RegexOptions.CultureInvariant)]
    private static partial Regex Quantity();

    [GeneratedRegex(@"^(?:([0-9]{1,9}(?:\.[0-9]{1,9})?)(h|ms|m|s)){1,4}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Duration();
}
