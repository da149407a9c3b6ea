using System.CommandLine;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>The commands that heal what <see cref="DoctorCommand"/> finds.</summary>
internal sealed class RemedyCommands(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly Argument<string> _node = new("NODE") { Description = "The name or address of a node" };
    private readonly Argument<string[]> _nodes = new("NODE")
    {
        Description = "Names or addresses of nodes",
        Arity = ArgumentArity.OneOrMore,
    };
    private readonly Argument<string[]> _edits = new("ID")
    {
        Description = "The edits, as doctor names them",
        Arity = ArgumentArity.OneOrMore,
    };
    private readonly Option<string> _address = Flags.New<string>("--address", "ADDRESS", "The new address of a host that has lost its own");
    private readonly Option<string> _with = Flags.New<string>("--with", "HOST", "The new master, a host that the panel already has");
    private readonly Option<bool> _isOff = Flags.Switch("--powered-off", "Confirm that the old master is powered off");
    private readonly Option<string[]> _names = Flags.New<string[]>("--certificate", "NAME", "Only this one, such as apiserver or kubelet");
    private readonly Option<string[]> _only = Flags.New<string[]>("--node", "NODE", "Only on this node");
    private readonly Option<bool> _extendCas = Flags.Switch(
        "--extend-cas",
        "First give the CAs the cluster's validity, with the same keys"
    );

    public IEnumerable<Command> Create() =>
        [
            New(
                "repair",
                "Correct the configuration drift of nodes, and heal the parts that fail their tests",
                "nodes/repair",
                [_nodes],
                (s, c) => new { hosts = Hosts(c, s.Line.GetValue(_nodes)) },
                "repair worker1"
            ),
            New(
                "rebuild",
                "Clean the host of a node, and join it again",
                "nodes/rebuild",
                [_node, _address, _flags.DrainMinutes],
                (s, c) =>
                    new
                    {
                        host = Node(s, c),
                        address = s.Line.GetValue(_address),
                        drainMinutes = s.Line.GetValue(_flags.DrainMinutes),
                        accept = s.Accepted,
                    },
                "rebuild master2"
            ),
            New("renew", "Renew certificates, also expired ones", "certificates/renew", [_names, _only, _extendCas], Renewal, "renew"),
            commands.New(
                "replace",
                "Replace a master with another host",
                [_node, _with, _isOff, _flags.Cluster, .. _flags.OfChanges],
                ReplaceAsync,
                "replace master2 --with spare1 --powered-off"
            ),
            New(
                "revert",
                "Revert edits by hand, and keep the others as settings",
                "settings",
                [_edits],
                (s, _) => new { revert = s.Line.GetValue(_edits), accept = s.Accepted },
                "revert edit:kube-scheduler:--port:6d91ce9af3"
            ),
            New(
                "clean-host",
                "Clean hosts that have left a cluster while they were off",
                "nodes/clean",
                [_nodes],
                (s, c) => new { hosts = Hosts(c, s.Line.GetValue(_nodes)) },
                "clean-host worker1"
            ),
            New(
                "switch-off-ips",
                "Switch the floating IPs off on hosts that have left a cluster while they were off",
                "nodes/switch-off-ips",
                [_nodes],
                (s, c) => new { hosts = Hosts(c, s.Line.GetValue(_nodes)), accept = s.Accepted },
                "switch-off-ips master1"
            ),
            commands.New(
                "harden",
                "Give a cluster the hardening Standard, and encrypt its Secrets",
                [_flags.Cluster, .. _flags.OfChanges],
                HardenAsync,
                "harden"
            ),
            New(
                "restrict-firewalls",
                "Let only members reach etcd, kubelet and pods, on nodes that version 1.2 has opened to all",
                "firewalls/restrict",
                [],
                (s, _) => new { accept = s.Accepted },
                "restrict-firewalls"
            ),
            New("spread-dns", "Let the cluster's DNS survive the loss of a node", "dns/spread", [], (_, _) => new { }, "spread-dns"),
            New("free-etcd", "Free space in etcd's database, and disarm its alarm", "etcd/free-space", [], (_, _) => new { }, "free-etcd"),
            commands.New(
                "recover-etcd",
                "Recover etcd from one master after a permanent loss of its quorum",
                [_flags.Cluster, .. _flags.OfChanges],
                RecoverAsync,
                "recover-etcd"
            ),
        ];

    /// <summary>The names and IDs of hosts, which the API takes, for the names and addresses of nodes.</summary>
    public static List<string> Hosts(ClusterAnswer cluster, string[]? nodes) =>
        [
            .. (nodes ?? []).Select(n =>
                cluster.Members.FirstOrDefault(m => n == m.NodeName || n == m.Address)?.HostId.ToString() ?? Terminal.Hosts.InInventory(n)
            ),
        ];

    private static async Task HardenAsync(Session session)
    {
        var route = $"/clusters/{(await session.ClusterAsync()).Id}/settings";
        var level = (await session.Api.GetAsync<ClusterSettingsAnswer>(route)).Hardening;
        var hardening = level == HardeningLevel.None ? HardeningLevel.Standard : level;
        await session.ChangeAsync(
            route,
            new
            {
                hardening,
                encryptsSecrets = true,
                accept = session.Accepted,
            }
        );
    }

    private static async Task RecoverAsync(Session session)
    {
        var cluster = await session.ClusterAsync();
        await session.ChangeAsync($"/clusters/{cluster.Id}/etcd/recover", new { name = cluster.Name }, cluster.Name);
    }

    // A panel before 1.2 refuses the field extendCas.
    private object Renewal(Session session, ClusterAnswer cluster)
    {
        var certificates = Flags.List(session.Line, _names);
        var hosts = Hosts(cluster, Flags.List(session.Line, _only));
        return session.Line.GetValue(_extendCas)
            ? new
            {
                certificates,
                hosts,
                extendCas = true,
                accept = session.Accepted,
            }
            : new { certificates, hosts };
    }

    private string Node(Session session, ClusterAnswer cluster) => Hosts(cluster, [session.Line.GetRequiredValue(_node)])[0];

    private async Task ReplaceAsync(Session session)
    {
        var cluster = await session.ClusterAsync();
        var with = session.Line.GetValue(_with)
            ?? throw new CommandException("--with: Name the new master. To list hosts: clusterpanel get hosts");
        var body = new
        {
            with = Terminal.Hosts.InInventory(with),
            poweredOff = session.Line.GetValue(_isOff),
            accept = session.Accepted,
        };
        await session.ChangeAsync(
            $"/clusters/{cluster.Id}/nodes/{Uri.EscapeDataString(Node(session, cluster))}/replace",
            body,
            cluster.Name
        );
    }

    private Command New(
        string name,
        string description,
        string route,
        Symbol[] inputs,
        Func<Session, ClusterAnswer, object> body,
        string example
    ) =>
        commands.New(
            name,
            description,
            [.. inputs, _flags.Cluster, .. _flags.OfChanges],
            async session =>
            {
                var cluster = await session.ClusterAsync();
                await session.ChangeAsync($"/clusters/{cluster.Id}/{route}", body(session, cluster));
            },
            example
        );
}
