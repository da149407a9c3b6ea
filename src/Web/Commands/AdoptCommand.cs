using System.CommandLine;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel adopt</c> and <c>take-over</c>, for a cluster that another tool has made.</summary>
internal sealed class AdoptCommand(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly Option<string[]> _masters = Flags.New<string[]>("--master", "HOST", "A master [default: from ~/.sealos/config.yaml]");
    private readonly Option<string[]> _nodes = Flags.New<string[]>("--node", "HOST", "Workers that the panel does not find by itself");
    private readonly Option<bool> _dryRun = Flags.Switch("--dry-run", "Only print the report");
    private readonly Option<string> _virtualIp = Flags.New<string>("--vip", "ADDRESS", "The workers' virtual IP [default: a free one]");
    private readonly Option<string> _pods = Flags.New<string>("--podcidr", "CIDR", "The pod network's range, if kubeadm does not know it");

    public Command CreateTakeOver() =>
        commands.New(
            "take-over",
            "Take over an adopted cluster, so that every change works",
            [_virtualIp, _pods, _flags.Cluster, .. _flags.OfChanges],
            async session =>
                await session.ChangeAsync(
                    $"/clusters/{(await session.ClusterAsync()).Id}/take-over",
                    new
                    {
                        virtualIp = session.Line.GetValue(_virtualIp),
                        podSubnet = session.Line.GetValue(_pods),
                        accept = session.Accepted,
                    }
                ),
            "take-over --dry-run"
        );

    public Command Create() =>
        commands.New(
            "adopt",
            "Look after a cluster that Sealos or kubeadm has made",
            [_masters, _nodes, .. commands.Hosts.Options, _flags.Cluster, _flags.Yes, _flags.Force, _dryRun],
            AdoptAsync,
            "adopt --master 10.0.0.11 --dry-run",
            "adopt --master 10.0.0.11 --pk ~/.ssh/id_rsa --cluster prod"
        );

    private static List<Core.Hosts.ListedHost> ReadSealosHosts()
    {
        var path = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".sealos", "config.yaml");
        var listed = File.Exists(path) ? Core.Hosts.HostList.ParseCluster(Flags.ReadText(path, path)).Hosts : [];
        if (listed.All(h => h.Role != Core.Kubernetes.NodeRole.ControlPlane))
        {
            throw new CommandException("Name a master of the cluster with --master.");
        }

        Terminal.Say($"Using the hosts in {path}: {string.Join(", ", listed.Select(h => h.Host.Address))}");
        return [.. listed.OrderBy(h => h.Role != Core.Kubernetes.NodeRole.ControlPlane)];
    }

    private static void Print(AdoptionAnswer report)
    {
        var width = report.Facts.Max(f => f.Topic.Length) + 3;
        report.Facts.ToList().ForEach(fact => Terminal.Print($"{fact.Topic}:".PadRight(width) + fact.Text));
        Terminal.Print();
        Terminal.PrintTable(
            "NODE ROLE ADDRESS",
            report.Nodes.Select(n => new object?[] { n.NodeName, n.Role == NodeRole.Worker ? "worker" : "master", n.Address })
        );
        PrintList("Risks", report.Risks, "yellow");
        PrintList("Before a take-over", report.BeforeTakeOver ?? [], null);
        PrintList("Before an upgrade", report.BeforeUpgrade, null);
        PrintList("Why the panel cannot adopt it", report.Obstacles, "red");

        static void PrintList(string title, IReadOnlyList<string> lines, string? style)
        {
            if (lines.Count > 0)
            {
                Terminal.Print($"\n{title}:", "bold");
                lines.ToList().ForEach(line => Terminal.Print($"  - {line}", style));
            }
        }
    }

    private async Task AdoptAsync(Session session)
    {
        var (line, clusters) = (session.Line, await session.Api.ClustersAsync());
        var name = line.GetValue(_flags.Cluster) ?? (clusters.Count == 0 ? "default" : "adopted");
        if (clusters.Exists(c => c.Name == name))
        {
            throw new CommandException($"The panel has the cluster {name} already. Name the adopted one with --cluster.");
        }

        commands.Hosts.Login.WarnOfVisibleSecrets(line);
        var proposed = Flags.List(line, _masters).Length > 0 ? [] : ReadSealosHosts();
        var addresses = proposed.ConvertAll(h => $"{h.Host.Address}:{h.Host.Port}");
        var named = await PrepareAsync(
            session,
            name,
            addresses is [var first, ..] ? [first] : HostNames.List(line, _masters),
            proposed.FirstOrDefault()?.Host.User
        );
        var report = await ReadAsync(session, named, addresses);
        Print(report);
        if (report.Obstacles.Count > 0)
        {
            throw new CommandException("The panel cannot adopt this cluster. Its hosts are unchanged.", CommandException.Failed);
        }

        if (line.GetValue(_dryRun))
        {
            return;
        }

        if (!session.Yes)
        {
            Terminal.Confirm($"Adopt it as {name}? It is then backed up daily.", "--yes");
        }

        var cluster = await session.Api.PostAsync<ClusterAnswer>(
            "/adoptions",
            new AdoptionBody([.. report.Nodes.Select(n => $"{n.HostId}")], name)
        );
        Terminal.Print($"Cluster {name} is adopted. To see its health: clusterpanel doctor --cluster {name}");
        await session.BackUpIfDueAsync(cluster.Id, name);
        await BackupAdvice.SayAsync(session.Api, cluster.Id);
    }

    // The hosts get into the inventory as those of init do. Returns their IDs.
    private async Task<List<string>> PrepareAsync(Session session, string name, string[] masters, string? user)
    {
        var workers = HostNames.List(session.Line, _nodes);
        user = session.Line.GetValue(commands.Hosts.Login.User) ?? user;
        var wanted = SealosCommands.Expand(_masters.Name, masters).Concat(SealosCommands.Expand(_nodes.Name, workers)).ToList();
        var file = ClusterFile.Write(
            name,
            new
            {
                ssh = new { user },
                masters,
                workers,
            }
        );
        List<JoiningAnswer> joining = [.. (await FindAsync()).Zip(wanted, (id, host) => new JoiningAnswer(host.Address, id, null, user))];
        await commands.Hosts.PrepareAsync(session, file, new DiffAnswer(name, false, [], joining, [], []));
        return [.. (await FindAsync()).Select(id => $"{id ?? throw new CommandException("Name the hosts by their addresses.")}")];

        async Task<IEnumerable<Guid?>> FindAsync()
        {
            var hosts = await session.Api.ListAsync<HostAnswer>("/hosts");
            return wanted.Select(w => hosts.Find(h => h.Name == w.Address || (h.Address == w.Address && h.Port == (w.Port ?? h.Port)))?.Id);
        }
    }

    // Each master that is read can know more nodes.
    private async Task<AdoptionAnswer> ReadAsync(Session session, List<string> named, List<string> proposed)
    {
        HashSet<string> tried = [];
        var (body, lacking) = (new AdoptionBody(named), proposed);
        while (true)
        {
            var unready = await session.Api.PostAsync<List<HostAnswer>>(
                "/adoptions/hosts",
                new AdoptionHostsBody(Guid.Parse(named[0]), lacking)
            );
            (await commands.Hosts.ApproveAndProbeAsync(session, unready)).ForEach(h => Terminal.Say($"Note: {h.LastError}"));
            var report = await Terminal.WaitAsync(
                "Reading the cluster…",
                session.Api.PostAsync<AdoptionAnswer>("/adoptions?dryRun=true", body)
            );
            lacking = [.. report.Missing.Where(tried.Add)];
            if (lacking.Count == 0)
            {
                return report;
            }
        }
    }
}
