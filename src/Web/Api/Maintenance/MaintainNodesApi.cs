using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Work on nodes: the masters one at a time, then the workers.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Hosts">IDs or names of the nodes.</param>
/// <param name="Drain">True to drain each node first. Default: true.</param>
/// <param name="DrainMinutes">Drain timeout in minutes. Until then, PodDisruptionBudgets are respected.</param>
/// <param name="Force">True to ignore PodDisruptionBudgets.</param>
/// <param name="Command">
/// A shell script that runs as root, once on each host. The plan contains it, so it must not contain secrets.
/// </param>
/// <param name="CommandMinutes">Command timeout in minutes.</param>
/// <param name="Restart">Never, IfNeeded (for example for a newer kernel) or Always.</param>
/// <param name="WorkersAtOnce">Workers to maintain at the same time. Default: 1.</param>
/// <param name="MaxUnavailable">
/// Maximum number of unavailable nodes, including those that have failed, are not ready or are cordoned. While there are more, no other
/// worker starts. Default: workersAtOnce, plus the nodes that were cordoned before.
/// </param>
/// <param name="Window">When the deployment works on hosts. Default: always.</param>
/// <param name="Approval">True if another user must approve the deployment before it starts.</param>
/// <param name="Accept">Names of the risks of the plan that you accept, also in the dry run.</param>
internal sealed record Maintenance(
    string? PlanHash,
    IReadOnlyList<string>? Hosts,
    bool? Drain,
    int? DrainMinutes,
    bool Force,
    string? Command,
    int? CommandMinutes,
    RestartKind Restart,
    int? WorkersAtOnce,
    int? MaxUnavailable,
    WindowBody? Window,
    bool Approval,
    IReadOnlyList<string>? Accept
) : IChangeBody;

internal sealed class MaintainNodesApi()
    : ChangeApi<Maintenance>("/nodes/maintain", "Drain nodes, run a command on their hosts, or restart them")
{
    protected override ClusterChange Change(Cluster cluster, Maintenance body)
    {
        var work = new MaintenanceWork(
            body.Drain == false ? null : Drain(body.DrainMinutes, body.Force),
            body.Command is { } command ? new CommandOptions(command, body.CommandMinutes ?? new CommandOptions("").Minutes) : null,
            body.Restart == RestartKind.Never ? null : new RestartOptions(body.Restart == RestartKind.IfNeeded)
        );
        return new MaintainNodes(
            cluster.Id,
            NamedHosts.Members(body.Hosts, cluster, "hosts"),
            work,
            body.WorkersAtOnce ?? 1,
            body.MaxUnavailable
        )
        {
            Start = WindowBody.StartOf(body.Window, body.Approval),
            Accepted = body.Accept ?? [],
        };
    }
}
