using Bunit;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Components.Pages.Deployments;

namespace ClusterPanel.Web.Tests.Pages;

/// <summary>A signed-in operator on the page of a deployment.</summary>
public abstract class DeploymentPageContext : WebTestContext
{
    protected async Task<IRenderedComponent<DeploymentPage>> OpenAsync(Guid id)
    {
        var page = Render<DeploymentPage>(p => p.Add(c => c.Id, id));
        await UntilAsync(() => page.Find(".phases"));
        return page;
    }

    protected Attempt Attempt(Deployment deployment, Stage stage, Guid host, int number, StepStatus status) =>
        new()
        {
            DeploymentId = deployment.Id,
            Stage = stage.Key,
            HostId = host,
            Number = number,
            Status = status,
            StartedAt = Time.GetUtcNow(),
            EndedAt = Time.GetUtcNow().AddSeconds(4),
        };
}
