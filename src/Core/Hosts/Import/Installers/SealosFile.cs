using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Hosts;

/// <summary>Sealos 3's <c>config.yaml</c>, and the Clusterfile of Sealos 4.</summary>
internal static class SealosFile
{
    public static void ReadConfig(YamlNode root, HostListTable table)
    {
        var user = root.Text("user");
        foreach (var (key, list) in root.Fields())
        {
            var role = RoleWords.Read(key.Text());
            foreach (var address in role is null ? [] : list.Items())
            {
                table.Add(address.Line(), new(null, address.Text() ?? "", null, user, role));
            }
        }

        table.AddNetworks(root, "podcidr", "svccidr");
    }

    public static void ReadClusterfile(YamlNode root, HostListTable table)
    {
        var (port, user) = (root.Text("spec.ssh.port"), root.Text("spec.ssh.user"));
        foreach (var group in root.At("spec.hosts").Items())
        {
            var role = RoleWords.Read(group.At("roles").Items().Select(r => r.Text()));
            var entry = new HostListEntry(null, "", group.Text("ssh.port") ?? port, group.Text("ssh.user") ?? user, role);
            foreach (var address in group.At("ips").Items())
            {
                table.Add(address.Line(), entry with { Address = address.Text() ?? "" });
            }
        }
    }

    /// <summary>A Clusterfile has its CIDRs in a document for kubeadm.</summary>
    public static void ReadKubeadm(YamlNode root, HostListTable table) =>
        table.AddNetworks(root.At("networking"), "podSubnet", "serviceSubnet");
}
