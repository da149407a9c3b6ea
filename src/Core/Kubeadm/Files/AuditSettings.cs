using System.Globalization;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The policy and the flags for a cluster's <see cref="AuditLog"/>.</summary>
internal static class AuditSettings
{
    public const string LogFolder = "/var/log/kubernetes/audit";

    private const string Field = "auditLog";
    private const int MaxLength = 64 * 1024;
    private const int Most = 10_000;

    // Bodies only for roles: those of pods, ConfigMaps and custom resources have passwords, too. Clusters know the file by its hash.
    private const string DefaultPolicy = """
        apiVersion: audit.k8s.io/v1
        kind: Policy
        omitStages: [RequestReceived]
        rules:
          - level: Metadata
            resources: [{group: "", resources: [secrets]}]
          - level: None
            nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", /version]
          - level: None
            verbs: [get, update]
            resources: [{group: coordination.k8s.io, resources: [leases]}]
          - level: None
            verbs: [get, list, watch]
            users: ["system:apiserver", "system:kube-controller-manager", "system:kube-scheduler"]
          - level: None
            verbs: [get, list, watch]
            userGroups: ["system:nodes"]
          - level: Request
            verbs: [create, update, patch]
            resources: [{group: rbac.authorization.k8s.io}]
          - level: Metadata

        """;

    public static string Policy(AuditLog audit) => string.IsNullOrWhiteSpace(audit.Policy) ? DefaultPolicy : audit.Policy;

    public static string PolicyPath(AuditLog audit) => $"{SettingFiles.Folder}/audit-policy-{SettingFiles.NameOf(Policy(audit))}.yaml";

    public static IEnumerable<(string Name, string Value)> Flags(AuditLog? audit) =>
        audit is null
            ? []
            :
            [
                ("audit-policy-file", PolicyPath(audit)),
                ("audit-log-path", LogFolder + "/audit.log"),
                ("audit-log-maxage", audit.MaxAgeDays.ToString(CultureInfo.InvariantCulture)),
                ("audit-log-maxbackup", audit.MaxBackups.ToString(CultureInfo.InvariantCulture)),
                ("audit-log-maxsize", audit.MaxSizeMiB.ToString(CultureInfo.InvariantCulture)),
            ];

    public static IEnumerable<FieldError> Check(AuditLog? audit, AuditLog? stored = null)
    {
        if (audit is null)
        {
            yield break;
        }

        (string Name, int Value)[] limits =
        [
            ("maxAgeDays", audit.MaxAgeDays),
            ("maxBackups", audit.MaxBackups),
            ("maxSizeMiB", audit.MaxSizeMiB),
        ];
        foreach (var (name, _) in limits.Where(l => l.Value is < 1 or > Most))
        {
            yield return new(Field, FileMessages.AuditLimitInvalid(name, Most));
        }

        if (audit.Policy is { Length: <= MaxLength } text && text != stored?.Policy && PastedYaml.FirstFlaw(text) is { } flaw)
        {
            yield return new(Field, flaw);
        }
        else if (Policy(audit).Length > MaxLength || !IsPolicy(FileDocument.Read(Policy(audit))))
        {
            yield return new(Field, FileMessages.AuditPolicyInvalid(MaxLength));
        }
    }

    /// <summary>Refuses new values that would have no effect. The owner's flags win, so that an edit by hand can be kept.</summary>
    public static IEnumerable<FieldError> CheckNewValues(AuditLog? before, ClusterSettings after) =>
        from flag in Flags(after.AuditLog).Except(Flags(before))
        where (ComponentPaths.Of(after, ChangedComponents.ApiServer).Flag(flag.Name) ?? flag.Value) != flag.Value
        select new FieldError(Field, FileMessages.FlagOverridden(flag.Name));

    private static bool IsPolicy(ConfigurationNode? policy) =>
        policy?.Find("kind")?.Value == "Policy"
        && policy.Find("apiVersion")?.Value == "audit.k8s.io/v1"
        && policy.Find("rules")?.Items is [_, ..] rules
        && rules.TrueForAll(r => r.Find("level")?.Value is "None" or "Metadata" or "Request" or "RequestResponse");
}
