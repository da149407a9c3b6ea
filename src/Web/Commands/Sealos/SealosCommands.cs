using System.CommandLine;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>init</c>, <c>join</c> and <c>clean</c>, with the flags of Sealos 3.</summary>
internal sealed class SealosCommands(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly InitFlags _init = new(commands.Flags);
    private readonly Option<string[]> _masters = Flags.New<string[]>(
        "--master",
        "HOST",
        "Masters: addresses, address:port, ranges or names"
    );
    private readonly Option<string[]> _nodes = Flags.New<string[]>("--node", "HOST", "Workers, in the same forms");
    private readonly Option<string> _package = Flags.New<string>(
        "--pkg-url",
        "FILE|URL",
        "A package of the cluster's version, to register"
    );
    private readonly Option<bool> _all = Flags.Switch("--all", "Reset the whole cluster");

    public IEnumerable<Command> Create()
    {
        Option[] common = [_flags.Cluster, .. _flags.OfChanges, .. Flags.SealosOptions()];
        return
        [
            commands.New(
                "init",
                "Create a cluster",
                [_masters, _nodes, .. commands.Hosts.Options, .. _init.Options, .. common],
                InitAsync,
                "init --master 10.0.0.11-10.0.0.13 --node 10.0.0.21 --version 1.34",
                "init --master 10.0.0.11 --pk ~/.ssh/id_rsa --pkg-url kube1.17.5.tar.gz --cluster test"
            ),
            commands.New(
                "join",
                "Add masters and workers",
                [_masters, _nodes, .. commands.Hosts.Options, _package, .. common],
                JoinAsync,
                "join --node 10.0.0.22-10.0.0.25",
                "join --master 10.0.0.14"
            ),
            commands.New(
                "clean",
                "Remove nodes, or reset the cluster",
                [_masters, _nodes, _all, _flags.Force, _flags.PoweredOff, _flags.DrainMinutes, .. common],
                CleanAsync,
                "clean --node 10.0.0.25",
                "clean --master 10.0.0.13 --powered-off 10.0.0.13",
                "clean --all -f"
            ),
            .. OtherSealosCommands.Create(),
        ];
    }

    private async Task InitAsync(Session session)
    {
        var masters = Expand(session.Line, _masters) is [_, ..] some
            ? some
            : throw new CommandException("Name at least one master with --master.");
        var clusters = await session.Api.ClustersAsync();
        var name = session.Line.GetValue(_flags.Cluster) ?? (clusters.Count == 0 ? "default" : null);
        if (name is null || clusters.Exists(c => c.Name == name))
        {
            throw new CommandException(
                $"The panel has the cluster {name ?? clusters[0].Name} already. Name a new one with --cluster, add nodes with join, "
                    + "or continue a stopped creation with resume."
            );
        }

        var spec = Nodes(session.Line);
        await _init.AddToAsync(spec, session, [.. masters.Select(m => m.Address)]);
        await new ApplyFlow(session, commands.Hosts) { PodNetwork = _init.Network(session.Line) }.RunAsync(name, spec);
    }

    private async Task JoinAsync(Session session)
    {
        var cluster = await session.ClusterAsync();
        var nodes = HasHosts(session.Line) ? Nodes(session.Line) : throw new CommandException("Name hosts with --master or --node.");
        await new PackageSupply(session.Api).BringAsync(session.Line.GetValue(_package));
        await new ApplyFlow(session, commands.Hosts).RunAsync(cluster.Name, nodes);
    }

    private async Task CleanAsync(Session session)
    {
        var line = session.Line;
        if (line.GetValue(_all) == HasHosts(line))
        {
            throw new CommandException("Name either hosts with --master or --node, or the whole cluster with --all.");
        }

        var (cluster, hosts) = (await session.ClusterAsync(), await session.Api.ListAsync<HostAnswer>("/hosts"));
        await (
            line.GetValue(_all)
                ? session.ChangeAsync(
                    $"/clusters/{cluster.Id}/reset",
                    new
                    {
                        cluster.Name,
                        leaveOut = Members(_flags.PoweredOff),
                        accept = session.Accepted,
                    },
                    cluster.Name
                )
                : session.ChangeAsync(
                    $"/clusters/{cluster.Id}/nodes/remove",
                    new
                    {
                        masters = Members(_masters),
                        workers = Members(_nodes),
                        poweredOff = Members(_flags.PoweredOff),
                        drainMinutes = line.GetValue(_flags.DrainMinutes),
                        accept = session.Accepted,
                    }
                )
        );

        // The API knows members by the address that other nodes use, and Sealos by that for SSH.
        List<string> Members(Option<string[]> option) =>
            Expand(line, option)
                .ConvertAll(named =>
                    hosts.FindAll(h => h.Address == named.Address && h.Port == (named.Port ?? h.Port)) is [var only] ? only.Name
                    : named.Port is null ? named.Address
                    : $"{named.Address}:{named.Port}"
                );
    }

    private bool HasHosts(ParseResult line) => Flags.List(line, _masters).Length + Flags.List(line, _nodes).Length > 0;

    private Dictionary<string, object?> Nodes(ParseResult line) =>
        new()
        {
            ["ssh"] = new { user = line.GetValue(commands.Hosts.Login.User) },
            ["masters"] = HostNames.List(line, _masters),
            ["workers"] = HostNames.List(line, _nodes),
        };

    private static List<(string Address, int? Port)> Expand(ParseResult line, Option<string[]> option) =>
        Expand(option.Name, HostNames.List(line, option));

    /// <summary>The single hosts in the addresses and ranges of an option.</summary>
    public static List<(string Address, int? Port)> Expand(string option, string[] words)
    {
        try
        {
            return [.. words.Select(Core.Hosts.HostRange.Parse).SelectMany(r => r.Hosts, (r, host) => (host, r.Port))];
        }
        catch (FormatException e)
        {
            throw new CommandException($"{option}: {e.Message}");
        }
    }
}
