using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>
/// The configuration of <c>kubeadm join</c>. The token is only known when the command runs, so it is a shell variable. The text goes
/// into an unquoted here-document. The plan can therefore show all of it, without a secret.
/// </summary>
public static class JoinConfiguration
{
    /// <summary>The configuration for a master or worker.</summary>
    public static string Text(ClusterSpec spec, ClusterMember member) => OwnConfiguration.AddTo(Generate(spec, member), spec, member.Role);

    private static string Generate(ClusterSpec spec, ClusterMember member)
    {
        var controlPlane =
            member.Role == NodeRole.ControlPlane
                ? $"""

                    controlPlane:
                      localAPIEndpoint:
                        advertiseAddress: "{member.Address}"
                        bindPort: {spec.ApiServerPort}{KubeadmPatches.Field(spec)}
                    """
                : "";
        return $"""
            apiVersion: {KubeadmApi.For(spec.Version)}
            kind: JoinConfiguration
            discovery:
              file:
                kubeConfigPath: "discovery.conf"
              tlsBootstrapToken: "$token"
            {KubeadmApi.NodeRegistration(spec, member, joins: true)}{controlPlane}
            """;
    }
}
