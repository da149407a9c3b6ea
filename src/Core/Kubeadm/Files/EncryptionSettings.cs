using System.Text;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The files and the flag for <see cref="ClusterSettings.EncryptsSecrets"/>.</summary>
internal static class EncryptionSettings
{
    public const string Flag = "encryption-provider-config";

    /// <summary>With this file, an API server reads encrypted Secrets, and writes plain ones.</summary>
    public const string Decrypting = SettingFiles.Folder + "/decrypt-secrets.yaml";

    /// <summary>With this one, it encrypts them. It still reads plain ones, which earlier snapshots have.</summary>
    public const string Encrypting = SettingFiles.Folder + "/encrypt-secrets.yaml";

    public static IEnumerable<(string Name, string Value)> Flags(ClusterSpec spec) =>
        spec.EncryptsSecrets ? [(Flag, Encrypting)]
        : spec.EncryptionKey is null ? []
        : [(Flag, Decrypting)];

    // secretbox is authenticated, unlike aescbc, and needs no new key after 200,000 writes, unlike aesgcm.
    public static string Text(string key, bool encrypts)
    {
        const string Identity = "identity: {}";
        var secretbox = $$"""secretbox: {keys: [{name: clusterpanel, secret: "{{key}}"}]}""";
        return $"""
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
              - resources: [secrets]
                providers:
                  - {(encrypts ? secretbox : Identity)}
                  - {(encrypts ? Identity : secretbox)}

            """;
    }

    /// <summary>The key in a text that <see cref="Text"/> has written. Null for any other.</summary>
    public static string? KeyIn(string? text)
    {
        var key = text?.Split('"').ElementAtOrDefault(1) ?? "";
        return text == Text(key, encrypts: true) || text == Text(key, encrypts: false) ? key : null;
    }

    /// <summary>The master's path of the file that an API server uses, or null.</summary>
    public static string? PathIn(PodPaths server) => server.Flag(Flag) is { Length: > 0 } path ? server.OnHost(path) ?? path : null;

    /// <summary>The path of the encryption configuration that a spec gives a master's API server, or null.</summary>
    public static string? PathOn(ClusterMember master, ClusterSpec spec) =>
        PathIn(
            ComponentPaths.Of(spec with { KubeadmConfiguration = EffectiveConfiguration.Of(spec) }, ChangedComponents.ApiServer, master)
        );

    /// <summary>The spec whose API servers encrypt with this file of their master, unless a patch says otherwise.</summary>
    public static ClusterSpec Using(ClusterSpec spec, string path)
    {
        if (spec.EncryptionKey is not null && path is Encrypting or Decrypting)
        {
            return spec with { EncryptsSecrets = path == Encrypting };
        }

        var documents = ConfigurationText.Read(spec.KubeadmConfiguration ?? "").ConvertAll(ConfigurationText.Quoted);
        var cluster = EffectiveConfiguration.ClusterIn(documents);
        cluster.Find("apiServer.extraArgs")?.Items?.RemoveAll(a => a.Find("name")?.Value == Flag);
        EffectiveConfiguration.AddFlag(cluster, Flag, path);
        if (ComponentPaths.Of(spec, ChangedComponents.ApiServer).OnHost(path) != path)
        {
            EffectiveConfiguration.Add(cluster, "apiServer", "extraVolumes", EffectiveConfiguration.FileVolume(path));
        }

        return spec with
        {
            KubeadmConfiguration = ConfigurationText.Write(documents),
        };
    }

    public static IEnumerable<FieldError> Check(ClusterSpec spec)
    {
        var paths = spec.ControlPlane.Select(m => PathOn(m, spec)).Distinct().ToList();
        if (spec.EncryptsSecrets && paths.Exists(p => p != Encrypting))
        {
            yield return new("encryptsSecrets", FileMessages.FlagOverridden(Flag));
        }

        foreach (var file in (spec.Files ?? []).Where(f => paths.Contains(f.Path)))
        {
            if (file.Content.Content is { } content && EncryptionKeys.Read(Encoding.UTF8.GetString(content)) is null)
            {
                yield return new(MasterFileRules.Field, FileMessages.EncryptionFileInvalid(file.Path));
            }
        }
    }
}
