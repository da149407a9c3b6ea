using System.CommandLine;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Api.Contracts;
using DeploymentStatus = ClusterPanel.Web.Api.Contracts.DeploymentStatus;

namespace ClusterPanel.Web.Commands;

/// <summary>Daily work with one cluster.</summary>
internal sealed class ClusterCommands(ClientCommands commands)
{
    private readonly Flags _flags = commands.Flags;
    private readonly Argument<Guid?> _deployment = new("ID")
    {
        Description = "The deployment [default: the cluster's newest, except automatic backups]",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private readonly Option<bool> _follow = Flags.Switch("--follow", "Follow it to its end; exit with 1 unless it succeeds", "-f");
    private readonly Option<string> _host = Flags.New<string>("--host", "NAME", "Only the lines of this host");

    public IEnumerable<Command> Create() =>
        [
            commands.New(
                "logs",
                "Print the log of a deployment",
                [_deployment, _follow, _host, _flags.Cluster],
                LogsAsync,
                "logs -f",
                "logs --host worker1"
            ),
            commands.New(
                "resume",
                "Continue a change that has stopped, or that awaits another approval",
                [_flags.Cluster, .. _flags.OfChanges],
                ResumeAsync,
                "resume"
            ),
            new KubeconfigCommand(commands).Create(),
            new GrantCommand(commands).Create(),
            new UpgradeCommand(commands).Create(),
            commands.New(
                "update-pod-network",
                "Update the pod network, one node at a time",
                [_flags.Package, _flags.Cluster, .. _flags.OfChanges],
                UpdatePodNetworkAsync,
                "update-pod-network --pkg-url kube1.36.6-amd64.tar.gz"
            ),
            commands.New(
                "change-runtime",
                "Change the nodes from Docker to containerd",
                [_flags.Package, _flags.DrainMinutes, _flags.Cluster, .. _flags.OfChanges],
                ChangeRuntimeAsync,
                "change-runtime --pkg-url kube1.20.0.tar.gz"
            ),
        ];

    private async Task LogsAsync(Session session)
    {
        var id = session.Line.GetValue(_deployment)
            ?? (await DeploymentsAsync(session, await session.ClusterAsync()))
                .Find(d => d.Kind != DeploymentKind.BackUp || d.CreatedBy != Core.Access.Actor.Panel.Name)
                ?.Id
            ?? throw new CommandException("The cluster has no deployment.");
        var (view, follows) = (new DeploymentView(session.Api, withOutput: true), session.Line.GetValue(_follow));
        await view.PrintLogAsync(id, follows, session.Line.GetValue(_host) is { } host ? Terminal.Hosts.InInventory(host) : null);
        await (follows ? view.ReportAsync(id) : Task.CompletedTask);
    }

    private async Task ResumeAsync(Session session)
    {
        var (cluster, flow) = (await session.ClusterAsync(), new ApplyFlow(session, commands.Hosts));
        var apply = (await session.Api.ListAsync<ApplyAnswer>("/applies", $"clusterId={cluster.Id}")).MaxBy(a => a.CreatedAt);
        if (apply?.Status == ApplyStatus.AwaitingApproval)
        {
            await flow.RunAsync(new ApplyBody(Continues: apply.Id), showsNotes: false);
            return;
        }

        var last = apply is null
            ? (await DeploymentsAsync(session, cluster)).Find(d => d.Kind.SupersedesStopped())
            : apply.Changes[apply.Done].Deployment;
        if (last is { Finished: true, Status: not DeploymentStatus.Succeeded })
        {
            // The plan was approved before, but not necessarily by this user, or today.
            if (!session.Approves(await session.Api.GetAsync<PlanAnswer>($"/deployments/{last.Id}/plan"), []))
            {
                return;
            }

            last = await session.Api.PostAsync<DeploymentAnswer>($"/deployments/{last.Id}/resume");
        }

        await (
            apply is not null ? flow.FollowAsync(apply)
            : last is { Finished: false } ? session.FollowAsync(last)
            : throw new CommandException($"No change of cluster {cluster.Name} has stopped.")
        );
    }

    /// <summary>Downloads into a new private file, or with "-" to standard output. It overwrites nothing, and leaves no part.</summary>
    public static Task SaveAsync(PanelClient api, string route, string path) => SaveAsync(path, to => api.DownloadAsync(route, to));

    /// <summary>
    /// Saves any content into a new private file, or to standard output. The file is created first, so that nothing is requested for one
    /// that cannot be.
    /// </summary>
    public static async Task SaveAsync(string path, Func<Stream, Task> write)
    {
        await using var output = path == "-" ? Console.OpenStandardOutput() : PrivateFile.Create(path);
        try
        {
            await write(output);
        }
        catch when (path != "-")
        {
            File.Delete(path);
            throw;
        }
    }

    private async Task UpdatePodNetworkAsync(Session session)
    {
        var cluster = await session.ClusterAsync();
        var package = await new PackageSupply(session.Api).BringAsync(session.Line.GetValue(_flags.Package));
        await session.ChangeAsync($"/clusters/{cluster.Id}/pod-network", new { packageId = package?.Id, accept = session.Accepted });
    }

    private async Task ChangeRuntimeAsync(Session session)
    {
        var cluster = await session.ClusterAsync();
        await new PackageSupply(session.Api).BringAsync(session.Line.GetValue(_flags.Package));
        var body = new { accept = session.Accepted, drainMinutes = session.Line.GetValue(_flags.DrainMinutes) };
        await session.ChangeAsync($"/clusters/{cluster.Id}/runtime", body);
    }

    private static Task<List<DeploymentAnswer>> DeploymentsAsync(Session session, ClusterAnswer cluster) =>
        session.Api.ListAsync<DeploymentAnswer>("/deployments", $"cluster={cluster.Id}");
}
