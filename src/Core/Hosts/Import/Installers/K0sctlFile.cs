using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Hosts;

/// <summary><c>k0sctl.yaml</c>. The configuration of k0s is inside it, or in a document of its own.</summary>
internal static class K0sctlFile
{
    public static void Read(YamlNode root, HostListTable table)
    {
        foreach (var host in root.At("spec.hosts").Items())
        {
            var (ssh, role) = (host.At("ssh") ?? host.At("openSSH"), RoleWords.Read(host.Text("role")));
            table.Add(host.Line(), new(host.Text("hostname"), ssh.Text("address") ?? "", ssh.Text("port"), ssh.Text("user"), role));
        }

        table.AddNetworks((root.At("spec.k0s.config") ?? root).At("spec.network"), "podCIDR", "serviceCIDR");
    }
}
