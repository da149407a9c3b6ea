using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using YamlDotNet.Core;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Shows what a change of settings changes. Secrets appear as their IDs.</summary>
public static class SettingsDifference
{
    private static readonly ISerializer Yaml = new SerializerBuilder()
        .WithNamingConvention(CamelCaseNamingConvention.Instance)
        .ConfigureDefaultValuesHandling(DefaultValuesHandling.OmitDefaults | DefaultValuesHandling.OmitEmptyCollections)
        .WithAttributeOverride<ClusterSecret>(s => s.Content!, new YamlIgnoreAttribute())
        .WithAttributeOverride<KubeadmPatch>(p => p.Text, new YamlMemberAttribute { ScalarStyle = ScalarStyle.Literal })
        .WithAttributeOverride<AuditLog>(a => a.Policy!, new YamlMemberAttribute { ScalarStyle = ScalarStyle.Literal })
        .WithAttributeOverride<Registry>(r => r.Ca!, new YamlMemberAttribute { ScalarStyle = ScalarStyle.Literal })
        .DisableAliases()
        .Build();

    /// <summary>The settings that differ, in the form of <see cref="LineDiff"/>. Empty if none does.</summary>
    public static string Of(ClusterSettings before, ClusterSettings after) =>
        string.Concat(Parts(before).Zip(Parts(after)).Where(p => p.First != p.Second).Select(p => LineDiff.Of(p.First, p.Second)));

    /// <summary>A short text that differs if the settings do.</summary>
    public static string Revision(ClusterSettings settings) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(Parts(settings)))), 0, 12);

    private static IEnumerable<string> Parts(ClusterSettings settings) =>
        new object[]
        {
            new { settings.Registries },
            new { settings.ImageProxy },
            new { settings.Hardening },
            new { settings.AuditLog },
            new { settings.EncryptsSecrets },
            new { settings.WithoutKubeProxy },
            new { settings.WithoutCoreDns },
            new { settings.WorkloadsOnMasters },
            new { settings.LoadBalancerIps },
            new { settings.Metrics },
            new { settings.Files },
            new { settings.Patches },
        }
            .Select(part => Yaml.Serialize(part) is var text && text != "{}\n" ? text : "")
            .Append(settings.KubeadmConfiguration ?? "");
}
