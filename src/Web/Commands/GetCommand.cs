using System.CommandLine;
using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary><c>clusterpanel get</c>. JSON and YAML have the objects of the API.</summary>
internal sealed class GetCommand(ClientCommands commands)
{
    private readonly Argument<string> _what = new Argument<string>("WHAT") { HelpName = "WHAT" }.AcceptOnlyFromAmong(
        "clusters",
        "nodes",
        "volumes",
        "parts",
        "hosts",
        "packages",
        "deployments",
        "backups",
        "kubeconfigs",
        "grants"
    );
    private readonly Option<string> _output = new Option<string>("--output", "-o")
    {
        Description = "The format [default: table]",
    }.AcceptOnlyFromAmong("table", "json", "yaml");

    public Command Create() =>
        commands.New(
            "get",
            "List clusters, nodes, volumes, parts, hosts, packages, deployments, backups, personal kubeconfigs or grants",
            [_what, _output, commands.Flags.Cluster],
            RunAsync,
            "get clusters",
            "get nodes --cluster prod -o json"
        );

    private async Task RunAsync(Session session)
    {
        var (api, what) = (session.Api, session.Line.GetRequiredValue(_what));
        var cluster =
            what is "nodes" or "volumes" or "parts" or "kubeconfigs" or "grants"
            || session.Line.GetValue(commands.Flags.Cluster) is not null
                ? await session.ClusterAsync()
                : null;
        switch (what)
        {
            case "clusters":
                Print(cluster is null ? await api.ClustersAsync() : [cluster], "NAME STATUS HEALTH VERSION MASTERS WORKERS", c =>
                    [c.Name, c.Status, c.Health.Level, c.Version, Count(c, NodeRole.ControlPlane), Count(c, NodeRole.Worker)]
                );
                break;
            case "nodes":
                var state = await Terminal.WaitAsync(
                    "Reading the nodes…",
                    api.GetAsync<StateAnswer>($"/clusters/{cluster!.Id}/state?quick=true")
                );
                var nodes = state is { Error: null, Nodes: { } fresh }
                    ? fresh
                    : throw new CommandException(state.Error ?? "The panel has not read the nodes yet.", CommandException.Failed);
                Print(nodes, "NAME STATUS ROLE VERSION ADDRESS", n =>
                    [n.Name, Status(n), n.Role == NodeRole.Worker ? "worker" : "master", n.Version, n.Address]
                );
                break;
            case "volumes":
                var measuring = api.GetAsync<List<VolumeAnswer>>($"/clusters/{cluster!.Id}/volumes");
                Print(await Terminal.WaitAsync("Measuring the volumes…", measuring), "CLAIM NODE MIB PATH VOLUME", v =>
                    [v.Claim, v.LacksNode ? $"{v.Node},Left" : v.Node, v.UsedBytes >> 20, v.Path, v.Name]
                );
                break;
            case "parts":
                var reading = api.GetAsync<List<ClusterPartAnswer>>($"/clusters/{cluster!.Id}/parts");
                var parts = await Terminal.WaitAsync("Reading the versions…", reading);
                Print(parts, PartsText.Heading, PartsText.Row);
                foreach (var note in PartsText.Notes(parts, cluster.Version))
                {
                    Terminal.Say(note);
                }
                break;
            case "hosts":
                var hosts = (await api.ListAsync<HostAnswer>("/hosts")).FindAll(h => cluster?.Members.Any(m => m.HostId == h.Id) != false);
                Print(hosts, "NAME ADDRESS PORT KEY ANSWERED PROBLEM", h =>
                    [Terminal.Hosts.Of(h.Name), h.Address, h.Port, Key(h), h.AnsweredAt, h.LastError]
                );
                break;
            case "packages":
                Print(await api.ListAsync<PackageAnswer>("/packages"), "FILE VERSION ARCH MIB PROBLEM", p =>
                    [p.FileName, p.Version, p.Architecture, p.Size >> 20, p.Obstacle]
                );
                break;
            case "deployments":
                Print(await api.ListAsync<DeploymentAnswer>("/deployments", Filter("cluster")), "ID CLUSTER KIND STATUS STARTED BY", d =>
                    [d.Id, d.Cluster, d.Kind, d.Status, d.CreatedAt, d.CreatedBy]
                );
                break;
            case "kubeconfigs":
                Print(
                    await api.ListAsync<KubeconfigAnswer>($"/clusters/{cluster!.Id}/kubeconfigs"),
                    "ID USER ROLE EXPIRES STATUS NAMESPACES",
                    k =>
                        [
                            k.Id,
                            k.User,
                            k.Role,
                            k.ExpiresAt,
                            k.Pending ? "revoking"
                            : k.RevokedAt is null ? "valid"
                            : "revoked",
                            string.Join(',', k.Namespaces ?? ["*"]),
                        ]
                );
                break;
            case "grants":
                Print(await api.ListAsync<GrantAnswer>($"/clusters/{cluster!.Id}/grants"), "ACCOUNT ROLE NAMESPACES", g =>
                    [g.Account, g.Role, string.Join(',', g.Namespaces)]
                );
                break;
            default:
                // Scripts take the first row as the newest backup of their cluster, so those of the panel come last.
                var backups = await api.ListAsync<BackupAnswer>("/backups", Filter("clusterId"));
                Print([.. backups.OrderBy(b => b.ClusterId is null)], "ID CLUSTER TAKEN VERSION KIB VERIFIED KEY", b =>
                    [
                        b.Id,
                        b.Name,
                        b.TakenAt,
                        b.Version,
                        b.Size >> 10,
                        b.MissingSince is null ? b.VerifiedAt : "file-missing",
                        b.KeyFingerprint,
                    ]
                );
                break;
        }

        string Filter(string name) => cluster is null ? "" : $"{name}={cluster.Id}";

        void Print<T>(IReadOnlyList<T> items, string heading, Func<T, object?[]> row)
        {
            if (session.Line.GetValue(_output) is var format && format is null or "table")
            {
                Terminal.PrintTable(heading, items.Select(row));
                return;
            }

            var json = JsonSerializer.SerializeToNode(items, PanelClient.Json)!;
            Console.Out.Write(format == "json" ? json.ToJsonString(PanelClient.Json) + "\n" : YamlOutput.Write(json));
        }
    }

    private static int Count(ClusterAnswer cluster, NodeRole role) => cluster.Members.Count(m => m.Role == role);

    private static string Status(NodeState node) =>
        (
            node.Ready is null ? "Unknown"
            : node.Ready.Value ? "Ready"
            : "NotReady"
        ) + (node.Schedulable ? "" : ",SchedulingDisabled");

    private static string Key(HostAnswer host) =>
        host.TrustedFingerprint is null ? "unapproved"
        : host.TrustedFingerprint == host.SeenFingerprint ? "approved"
        : "changed";
}
