using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using YamlDotNet.Serialization;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>The ConfigMap <c>kubeadm-config</c> in kube-system: kubeadm's own record of a cluster, from its init and upgrade.</summary>
internal static class KubeadmConfig
{
    // Much more than kubeadm writes.
    private const int MaxLength = 64 * 1024;
    private const int MaxTextLength = 253;

    private static readonly IDeserializer Deserializer = new DeserializerBuilder().Build();

    /// <exception cref="HostAnswerException">The ConfigMap has another format than kubeadm's.</exception>
    public static async Task<RunningConfiguration> ReadAsync(string master, ApiClient client, CancellationToken cancellationToken)
    {
        var map = await client.GetAsync<ApiConfigMap>("/api/v1/namespaces/kube-system/configmaps/kubeadm-config", cancellationToken);
        return Parse(master, map.Data?.GetValueOrDefault("ClusterConfiguration") ?? "");
    }

    /// <exception cref="HostAnswerException">The text has another format than kubeadm's.</exception>
    public static RunningConfiguration Parse(string master, string text) =>
        HostAnswer.Read(master, ClusterApiMessages.KubeadmConfig, text, Parse);

    private static RunningConfiguration Parse(string text)
    {
        if (text.Length > MaxLength)
        {
            throw new MalformedException(ClusterApiMessages.ConfigurationTooLong(MaxLength));
        }

        // The deserializer is recursive, and a stack overflow ends the process. HostYaml rejects text that is nested too deeply.
        _ = HostYaml.Parts(text).Count();
        var root = Deserializer.Deserialize<Dictionary<string, object?>>(text) ?? [];
        var networking = root.GetValueOrDefault("networking") as Dictionary<object, object?> ?? [];
        return new RunningConfiguration(
            KubernetesVersion.Parse(Text(root, "kubernetesVersion")),
            Text(root, "controlPlaneEndpoint", isOptional: true),
            Text(networking, "podSubnet", isOptional: true),
            Text(networking, "serviceSubnet"),
            Text(networking, "dnsDomain")
        );
    }

    private static string Text<TKey>(Dictionary<TKey, object?> map, object key, bool isOptional = false)
        where TKey : notnull =>
        map.FirstOrDefault(p => key.Equals(p.Key)).Value is string value ? HostAnswer.Text($"{key}", value, MaxTextLength)
        : isOptional ? ""
        : throw new MalformedException(ClusterApiMessages.KeyMissing(key));
}
