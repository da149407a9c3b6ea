using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Additional API server names (SANs).</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="ExtraSans">The complete new list.</param>
internal sealed record ServerNames(string? PlanHash, IReadOnlyList<string>? ExtraSans) : IChangeBody;

internal sealed class ChangeApiServerNamesApi()
    : ChangeApi<ServerNames>("/api-server-names", "Change the additional names (SANs) in the API servers' certificates")
{
    protected override ClusterChange Change(Cluster cluster, ServerNames body) =>
        new ChangeApiServerNames(cluster.Id, body.ExtraSans ?? throw new InvalidInputException("extraSans", ApiMessages.NamesMissing));
}
