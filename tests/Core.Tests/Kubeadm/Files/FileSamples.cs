using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

internal static class FileSamples
{
    public static MasterFile Given(string path, string content = "content") => new(path, ClusterSecret.Of(Encoding.UTF8.GetBytes(content)));

    /// <summary>The sample cluster with these fields in its ClusterConfiguration.</summary>
    public static ClusterSpec With(string fields, params MasterFile[] files)
    {
        var text = $"apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n{fields}\n";
        return Samples.Spec() with { KubeadmConfiguration = OwnConfiguration.Read(text, Samples.Spec().Version, [])!.Text, Files = files };
    }

    /// <summary>An EncryptionConfiguration. "a1 -" is a key named a with the secret a1, and then identity.</summary>
    public static string Keys(string keys, string resources = "secrets")
    {
        var providers = keys.Split(' ').Select(k => k == "-" ? "{identity: {}}" : $"{{aescbc: {{keys: [{{name: {k[0]}, secret: {k}}}]}}}}");
        return $"resources:\n- resources: [{resources}]\n  providers: [{string.Join(", ", providers)}]\n";
    }
}
