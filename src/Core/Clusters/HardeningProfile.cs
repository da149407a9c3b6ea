namespace ClusterPanel.Core.Clusters;

/// <summary>The secure settings that a cluster has beneath its owner's own.</summary>
/// <param name="Level">Standard or Strict.</param>
public sealed record HardeningProfile(HardeningLevel Level)
{
    /// <summary>The edition of the settings. A later panel gives other settings another number, and changes no cluster unasked.</summary>
    public int Number { get; init; } = 1;

    /// <summary>
    /// The oldest minor version of Kubernetes that has all the settings which the cluster has got. An upgrade leaves it, so that the later
    /// ones come with a change of settings and its rollback.
    /// </summary>
    public int KubernetesMinor { get; init; }

    /// <summary>The settings with a level. The first one also switches on two ordinary settings, which the owner can then change.</summary>
    public static ClusterSettings Choose(ClusterSettings settings, HardeningLevel level) =>
        level == HardeningLevel.None ? settings with { Hardening = null }
        : settings.Hardening is { } present ? settings with { Hardening = present with { Level = level } }
        : settings with
        {
            Hardening = new(level),
            AuditLog = settings.AuditLog ?? (Mentions(settings, "audit-policy-file") ? null : new()),
            EncryptsSecrets = settings.EncryptsSecrets || !Mentions(settings, "encryption-provider-config"),
        };

    /// <summary>True if the owner's configuration or patches have this flag or field. They need not be valid yet.</summary>
    internal static bool Mentions(ClusterSettings settings, string name) =>
        (settings.Patches ?? [])
            .Select(p => p.Text)
            .Append(settings.KubeadmConfiguration ?? "")
            .Any(t => t.Contains(name, StringComparison.Ordinal));
}

/// <summary>How far a cluster is hardened.</summary>
public enum HardeningLevel
{
    /// <summary>kubeadm's defaults.</summary>
    None,

    /// <summary>What changes nothing for ordinary workloads.</summary>
    Standard,

    /// <summary>Also default seccomp, and Pod Security's level baseline.</summary>
    Strict,
}
