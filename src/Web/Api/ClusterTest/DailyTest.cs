namespace ClusterPanel.Web.Api.Contracts;

/// <summary>The daily test of a cluster.</summary>
/// <param name="Enabled">False if it is switched off.</param>
/// <param name="LastDeploymentId">The deployment that has last tested the cluster, or null.</param>
internal sealed record DailyTestAnswer(bool Enabled, Guid? LastDeploymentId);

/// <summary>Switches the daily test of a cluster.</summary>
/// <param name="Enabled">False switches it off.</param>
internal sealed record DailyTestBody(bool? Enabled);
