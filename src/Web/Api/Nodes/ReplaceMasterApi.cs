using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class ReplaceMasterApi : ChangeApi
{
    /// <summary>A host that replaces a master.</summary>
    /// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
    /// <param name="With">The new host.</param>
    /// <param name="PoweredOff">
    /// True if the old master is unreachable and known to be powered off, or if it was reinstalled and replaces itself.
    /// </param>
    /// <param name="DrainMinutes">Drain timeout in minutes. Until then, PodDisruptionBudgets are respected.</param>
    /// <param name="Force">True to ignore PodDisruptionBudgets.</param>
    /// <param name="Address">
    /// IPv4 address of the new host that other nodes use. Default: the one that the panel connects to, if the host has it.
    /// </param>
    /// <param name="AcceptedWarnings">
    /// warningCodes or warnings of preflight to accept. With this list, even an empty one, the panel runs the checks again, and starts
    /// only if none fails and there are no other warnings. Default: it does not run them.
    /// </param>
    /// <param name="Accept">Names of the risks that you accept, and IDs of the edits by hand that may be lost, also in the dry run.</param>
    internal sealed record Replace(
        string? PlanHash,
        string? With,
        bool PoweredOff,
        int? DrainMinutes,
        bool Force,
        string? Address,
        IReadOnlyList<string>? AcceptedWarnings,
        IReadOnlyList<string>? Accept
    );

    public override void Map(RouteGroupBuilder group) =>
        group.MapPost("/nodes/{name}/replace", ReplaceAsync).WithSummary("Replace a master");

    private static async Task<PlanOrDeployment> ReplaceAsync(
        Guid id,
        string name,
        Replace body,
        bool? dryRun,
        HostService hosts,
        ClusterService clusters,
        ClusterChangeService changes,
        ClusterResolver resolver,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var with = NamedHosts.Find(
            [body.With ?? throw new InvalidInputException("with", ApiMessages.NewHostMissing)],
            await hosts.ListAsync(cancellationToken),
            "with"
        );
        var change = new ReplaceMaster(
            id,
            NamedHosts.Members([name], cluster, "name")[0],
            with[0],
            body.PoweredOff,
            Drain(body.DrainMinutes, body.Force)
        )
        {
            Address = body.Address,
            Accepted = body.Accept ?? [],
        };
        var joining = ClusterResolver.Joining(cluster);
        joining.MasterHostIds = [change.NewHostId];
        joining.PoweredOffHostId = change.PoweredOff ? change.HostId : null;
        if (body.Address is { } address)
        {
            joining.Addresses[change.NewHostId] = address;
        }

        return await JoinAsync(change, joining, body.PlanHash, body.AcceptedWarnings, dryRun, changes, resolver, cancellationToken);
    }
}
