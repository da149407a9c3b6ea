using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Hosts;

/// <summary>An inventory of Ansible or Kubespray in YAML.</summary>
internal static class AnsibleYaml
{
    public static void Read(YamlNode root, HostListTable table)
    {
        var groups = new HostGroups();
        ReadGroups(root, null, groups, table);
        groups.Write(table);
    }

    private static void ReadGroups(YamlNode? node, string? parent, HostGroups groups, HostListTable table)
    {
        foreach (var (key, group) in Map(node).Fields())
        {
            var (name, variables) = ($"{key}", Map(group).At("vars"));
            if (parent is not null)
            {
                groups.AddChild(key.Line(), parent, name);
            }

            groups.AddVariables(name, HostVariables.FromAnsible(variables.Text));
            foreach (var (variable, value) in variables.Fields())
            {
                table.AddIfNetwork(value.Line(), $"{variable}", value.Text());
            }

            foreach (var (host, own) in Map(group.At("hosts")).Fields())
            {
                groups.AddHosts(host.Line(), name, $"{host}", HostVariables.FromAnsible(Map(own).Text));
            }

            ReadGroups(group.At("children"), name, groups, table);
        }
    }

    private static YamlNode? Map(YamlNode? node) =>
        node is YamlMappingNode || !node.Items().Any() ? node : throw HostListTable.Refusal(node.Line(), ImportMessages.MapExpected);
}
