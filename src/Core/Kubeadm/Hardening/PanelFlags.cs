using ClusterPanel.Core.Clusters;
using static ClusterPanel.Core.Clusters.HardeningProfile;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>What the panel's own flags of an API server say about the settings. The owner's flags say nothing.</summary>
/// <param name="Level">Strict only if the panel configures Pod Security.</param>
/// <param name="KeysFile">The panel's file for the encryption of Secrets, or null.</param>
/// <param name="AuditPolicy">The panel's file with the audit policy, or null.</param>
internal sealed record PanelFlags(HardeningLevel Level, string? KeysFile, string? AuditPolicy)
{
    public const string AuditFlag = "audit-policy-file";

    /// <summary>The flags that a spec gives.</summary>
    public static PanelFlags Of(ClusterSpec spec) =>
        new(
            LevelOf(spec),
            EncryptionSettings.Flags(spec).Select(f => f.Value).FirstOrDefault(),
            spec.AuditLog is { } audit ? AuditSettings.PolicyPath(audit) : null
        );

    /// <summary>The flags that an API server has. Where its owner has decided, they are those of the spec.</summary>
    public static PanelFlags On(PodPaths server, ClusterSpec spec)
    {
        var expected = Of(spec);
        return new(
            LevelOn(server, spec, expected.Level),
            IsOwners(EncryptionSettings.Flag, server, spec) ? expected.KeysFile : server.Flag(EncryptionSettings.Flag),
            IsOwners(AuditFlag, server, spec) ? expected.AuditPolicy : server.Flag(AuditFlag)
        );
    }

    public static bool IsPanelsFile(string path) => PodPaths.IsIn(path, SettingFiles.Folder);

    private static HardeningLevel LevelOf(ClusterSpec spec)
    {
        if (spec.Hardening is null)
        {
            return HardeningLevel.None;
        }

        return HardenedSettings.EnforcesBaseline(spec) ? HardeningLevel.Strict : HardeningLevel.Standard;
    }

    private static HardeningLevel LevelOn(PodPaths server, ClusterSpec spec, HardeningLevel expected)
    {
        var hasOwnAdmission = IsOwners(HardenedSettings.AdmissionFlag, server, spec);
        if (!hasOwnAdmission && server.Flag(HardenedSettings.AdmissionFlag) is not null)
        {
            return HardeningLevel.Strict;
        }

        if (expected == HardeningLevel.None)
        {
            // Owners copy the same ciphers from guides, but only the panel names its files.
            var hasCiphers = server.Flag(HardenedSettings.CiphersFlag) == HardenedSettings.CipherList;
            var isPanels = hasCiphers && !Mentions(spec, HardenedSettings.CiphersFlag) && server.Flags.Any(f => IsPanelsFile(f.Value));
            return isPanels ? HardeningLevel.Standard : HardeningLevel.None;
        }

        // An owner who changes one of these flags has not switched the hardening off.
        if (!server.Flags.Any(f => HardenedSettings.StandardFlags.Contains(f.Name)))
        {
            return HardeningLevel.None;
        }

        return hasOwnAdmission ? expected : HardeningLevel.Standard;
    }

    private static bool IsOwners(string flag, PodPaths server, ClusterSpec spec) =>
        Mentions(spec, flag) || (server.Flag(flag) is { } path && !IsPanelsFile(path));
}
