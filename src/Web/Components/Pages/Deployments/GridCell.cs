using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Controls;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Deployments;

/// <summary>A stage on one host.</summary>
/// <param name="Latest">Its newest attempt, or null before the first.</param>
public sealed record GridCell(Stage Stage, ClusterMember Host, Attempt? Latest)
{
    public StepStatus Status => Latest?.Status ?? StepStatus.Pending;

    /// <summary>Skipped hosts and failed optional stages count as well.</summary>
    public bool IsDone => Status is StepStatus.Succeeded or StepStatus.Skipped || (Status == StepStatus.Failed && Stage.Optional);

    public StatusStyle Style =>
        Stage.Optional && Status == StepStatus.Failed
            ? new(T("Not done"), Icons.Material.Filled.Warning, Severity.Warning)
            : StatusStyle.Of(Status);

    /// <summary>How long the newest attempt took, or has taken so far.</summary>
    public TimeSpan? Duration(DateTimeOffset now) => Latest is null ? null : (Latest.EndedAt ?? now) - Latest.StartedAt;
}
