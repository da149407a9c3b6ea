using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Edits;

/// <summary>Puts a value into a cluster's own kubeadm configuration.</summary>
internal static class OwnValue
{
    /// <summary>The text in its stored form. It stays as it is if the value is invalid, or one that the panel determines.</summary>
    public static string? Set(string? configuration, MapValue value, KubernetesVersion version)
    {
        var documents = ConfigurationText.Read(configuration ?? "").ConvertAll(ConfigurationText.Quoted);
        if (documents.Find(d => d.Find("kind")?.Value == value.Kind) is not { } document)
        {
            document = Map(("apiVersion", Text(OwnConfiguration.ApisOf(value.Kind)[^1])), ("kind", Text(value.Kind)));
            documents.Add(document);
        }

        value.SetIn(document);
        return OwnConfiguration.Read(ConfigurationText.Write(documents), version, []) is { } own ? own.Text : configuration;
    }

    /// <summary>Why a later version refuses a value that the present one accepts, or null.</summary>
    public static Message? WhyNotIn(KubernetesVersion later, MapValue value, KubernetesVersion present)
    {
        List<FieldError> errors = [];
        OwnConfiguration.Read(Set(null, value, present), later, errors);
        return errors.Count > 0 ? errors[0].Message : null;
    }
}
