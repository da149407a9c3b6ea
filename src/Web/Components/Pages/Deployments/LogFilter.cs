using System.Globalization;

namespace ClusterPanel.Web.Components.Pages.Deployments;

/// <summary>Which lines of a deployment's log its page shows. Null stands for all.</summary>
public sealed record LogFilter(Guid DeploymentId, string? Host = null, string? Stage = null, string? Search = null)
{
    public string Download => $"/deployments/{DeploymentId}/log.txt{Query(null)}";

    /// <summary>The address of the page with this filter, at a line or else at the end.</summary>
    public string Address(long? line = null) => $"/deployments/{DeploymentId}{Query(line)}";

    /// <summary>The address of the lines of a host, a stage, or both.</summary>
    public string Only(string? host, string? stage) => (this with { Host = host, Stage = stage }).Address();

    private QueryString Query(long? line) =>
        QueryString.Create(
            new Dictionary<string, string?>
            {
                ["host"] = Host,
                ["stage"] = Stage,
                ["q"] = Search,
                ["line"] = line?.ToString(CultureInfo.InvariantCulture),
            }.Where(p => !string.IsNullOrWhiteSpace(p.Value))
        );
}
