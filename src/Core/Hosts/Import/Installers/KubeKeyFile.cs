using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Hosts;

/// <summary>KubeKey's <c>Cluster</c>, and the <c>Inventory</c> of KubeKey 4.</summary>
internal static class KubeKeyFile
{
    public static void ReadCluster(YamlNode root, HostListTable table)
    {
        var groups = new HostGroups();
        foreach (var host in root.At("spec.hosts").Items())
        {
            var address = host.Text("address") ?? host.Text("internalAddress") ?? "";
            groups.AddHosts(host.Line(), HostGroups.All, host.Text("name") ?? address, new(address, host.Text("port"), host.Text("user")));
        }

        foreach (var (name, members) in root.At("spec.roleGroups").Fields())
        {
            AddMembers(groups, name, members);
        }

        groups.Write(table);
        table.AddNetworks(root.At("spec.network"), "kubePodsCIDR", "kubeServiceCIDR");
    }

    public static void ReadInventory(YamlNode root, HostListTable table)
    {
        var groups = new HostGroups();
        groups.AddVariables(HostGroups.All, Connector(root.At("spec.vars")));
        foreach (var (name, host) in root.At("spec.hosts").Fields())
        {
            groups.AddHosts(name.Line(), HostGroups.All, $"{name}", Connector(host));
        }

        foreach (var (name, group) in root.At("spec.groups").Fields())
        {
            AddMembers(groups, name, group.At("hosts"));
            groups.AddVariables($"{name}", Connector(group.At("vars")));
            foreach (var child in group.At("groups").Items())
            {
                groups.AddChild(child.Line(), $"{name}", child.Text() ?? "");
            }
        }

        groups.Write(table);
    }

    private static void AddMembers(HostGroups groups, YamlNode group, YamlNode? members)
    {
        foreach (var member in members.Items())
        {
            if (member.Text() is { } names && groups.AddHosts(member.Line(), $"{group}", names, new()))
            {
                throw HostListTable.Refusal(member.Line(), ImportMessages.MemberUnknown);
            }
        }
    }

    private static HostVariables Connector(YamlNode? node) =>
        new(node.Text("connector.host") ?? node.Text("internal_ipv4"), node.Text("connector.port"), node.Text("connector.user"))
        {
            Connection = node.Text("connector.type"),
        };
}
