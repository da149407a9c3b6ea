using System.CommandLine;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel maintain</c>: drains nodes, runs a command on their hosts, or restarts them.</summary>
internal sealed class MaintainCommand(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly Argument<string[]> _nodes = new("NODE")
    {
        Description = "Names or addresses of nodes",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<bool> _all = Flags.Switch("--all", "All nodes of the cluster");
    private readonly Option<string> _command = Flags.New<string>("--command", "TEXT", "What runs as root on each host, without secrets");
    private readonly Option<int?> _minutes = Flags.New<int?>("--command-minutes", "N", "The command's timeout [default: 30]");
    private readonly Option<string> _restart = Flags
        .New<string>("--restart", "WHEN", "Restart the hosts: always, if-needed or never [default: never]")
        .AcceptOnlyFromAmong("always", "if-needed", "never");
    private readonly Option<bool> _noDrain = Flags.Switch("--no-drain", "Leave the pods on their nodes");
    private readonly Option<bool> _ignoreBudgets = Flags.Switch("--ignore-budgets", "Drain despite PodDisruptionBudgets");
    private readonly Option<int?> _atOnce = Flags.New<int?>("--workers-at-once", "N", "Workers to maintain at once [default: 1]");
    private readonly Option<int?> _unavailable = Flags.New<int?>("--max-unavailable", "N", "How many nodes can be unavailable in all");

    public Command Create() =>
        commands.New(
            "maintain",
            "Drain nodes, run a command on their hosts, or restart them. After only a drain, they stay cordoned",
            [
                _nodes,
                _all,
                _command,
                _minutes,
                _restart,
                _noDrain,
                _flags.DrainMinutes,
                _ignoreBudgets,
                _atOnce,
                _unavailable,
                _flags.Cluster,
                .. _flags.OfChanges,
            ],
            RunAsync,
            "maintain worker1 --restart always",
            "maintain --all --command 'apt-get update && apt-get -y upgrade' --restart if-needed"
        );

    private async Task RunAsync(Session session)
    {
        var line = session.Line;
        var nodes = line.GetValue(_nodes) ?? [];
        var isAll = line.GetValue(_all);
        if (isAll == (nodes.Length > 0))
        {
            throw new CommandException("Either name the nodes, or use --all.");
        }

        var cluster = await session.ClusterAsync();
        var body = new
        {
            hosts = RemedyCommands.Hosts(cluster, isAll ? [.. cluster.Members.Select(m => m.NodeName)] : nodes),
            drain = !line.GetValue(_noDrain),
            drainMinutes = line.GetValue(_flags.DrainMinutes),
            force = line.GetValue(_ignoreBudgets),
            command = line.GetValue(_command),
            commandMinutes = line.GetValue(_minutes),
            restart = line.GetValue(_restart) switch
            {
                "always" => RestartKind.Always,
                "if-needed" => RestartKind.IfNeeded,
                _ => RestartKind.Never,
            },
            workersAtOnce = line.GetValue(_atOnce),
            maxUnavailable = line.GetValue(_unavailable),
            accept = session.Accepted,
        };
        await session.ChangeAsync($"/clusters/{cluster.Id}/nodes/maintain", body);
    }
}
