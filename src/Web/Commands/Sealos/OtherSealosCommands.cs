using System.CommandLine;

namespace ClusterPanel.Web.Commands;

/// <summary>The commands of Sealos 3 that do not exist here. Each says what to do instead, whatever its flags are.</summary>
internal static class OtherSealosCommands
{
    private const string Balancing = "Each worker keeps its own load balancer and routes. If they differ, repair the node on its page.";
    private const string Applications = "The panel installs only the add-ons of a package. For others, use kubectl or Helm.";

    private static readonly Dictionary<string, string> Instead = new()
    {
        ["cert"] = "Renew certificates on the cluster's page. For other names, change extraSans in its file, and apply that.",
        ["config"] = "--kubeadm-config needs no template: write only the fields that you want to change.",
        ["etcd"] = "Use clusterpanel backups create and clusterpanel backups restore. For its health: clusterpanel get clusters",
        ["ipvs"] = Balancing,
        ["route"] = Balancing,
        ["install"] = Applications,
        ["delete"] = $"To remove nodes, use clusterpanel clean. {Applications}",
        ["cni"] = "Choose the pod network with init --network, or use init --without-cni and apply your own manifest.",
        ["exec"] = "Use Maintain nodes on the cluster's page, or ssh with the addresses from: clusterpanel get hosts",
        ["cloud"] = "The panel creates no hosts. Create them with your provider's tools, and name them with init --master.",
        ["version"] = "Use clusterpanel --version.",
    };

    public static IEnumerable<Command> Create() => Instead.Select(c => Refusing(c.Key, c.Value));

    private static Command Refusing(string name, string instead)
    {
        var command = ClientCommands.Local(name, instead, [], (_, _) => throw new CommandException(instead));
        (command.Hidden, command.TreatUnmatchedTokensAsErrors) = (true, false);
        return command;
    }
}
