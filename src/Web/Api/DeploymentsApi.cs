using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api;

/// <summary>Deployments: their progress and logs, and requests to stop, resume or retry them.</summary>
internal static class DeploymentsApi
{
    /// <summary>One of the deployment's hosts.</summary>
    /// <param name="Host">ID or name of the host. Default: all hosts that failed.</param>
    internal sealed record OneHost(string? Host);

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List deployments, newest first");
        group.MapGet("/{id:guid}", FindAsync).WithSummary("Get a deployment");
        group.MapGet("/{id:guid}/plan", PlanAsync).WithSummary("Get the plan that the deployment runs");
        group.MapGet("/{id:guid}/stages", StagesAsync).WithSummary("Get the state of each stage on each host");
        group.MapGet("/{id:guid}/tests", TestsAsync).WithSummary("Get the results of a test of the cluster; empty for other deployments");
        group.MapGet("/{id:guid}/logs", LogsAsync).WithSummary("Get the log lines after a sequence number");
        group.MapPost("/{id:guid}/cancel", CancelAsync).WithSummary("Stop the deployment: no new steps start, running commands finish");
        group.MapPost("/{id:guid}/stop", StopAsync).WithSummary("Stop the deployment and its running commands");
        group.MapPost("/{id:guid}/resume", ResumeAsync).WithSummary("Resume a stopped deployment");
        group.MapPost("/{id:guid}/retry", RetryAsync).WithSummary("Retry failed steps, on one host or on all");
        group.MapPost("/{id:guid}/skip", SkipAsync).WithSummary("Skip a worker and continue without it");
        group.MapPost("/{id:guid}/approve", ApproveAsync).WithSummary("Approve a deployment that another user has prepared");
        group.MapPost("/{id:guid}/start-now", StartNowAsync).WithSummary("Start without waiting for the maintenance window");
        group
            .MapPost("/{id:guid}/take-over", TakeOverAsync)
            .WithSummary("Take over a host that another panel has claimed")
            .WithMetadata(new NeedsRole(Role.Administrator));
    }

    /// <summary>202 with the started deployment.</summary>
    public static Accepted<DeploymentAnswer> Accepted(Deployment deployment) =>
        TypedResults.Accepted($"{ApiRoutes.Root}/deployments/{deployment.Id}", deployment.ToContract());

    private static async Task<Page<DeploymentAnswer>> ListAsync(
        Guid? cluster,
        int? skip,
        int? take,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) => Page<DeploymentAnswer>.Of(await deployments.ListAsync(cluster, 10_000, cancellationToken), skip, take, ContractMapping.ToContract);

    private static async Task<DeploymentAnswer> FindAsync(Guid id, DeploymentService deployments, CancellationToken cancellationToken) =>
        ContractMapping.ToContract(await RequireAsync(id, deployments, cancellationToken));

    private static async Task<PlanAnswer> PlanAsync(Guid id, DeploymentService deployments, CancellationToken cancellationToken)
    {
        var deployment = await RequireAsync(id, deployments, cancellationToken);
        var plan = await deployments.ReadPlanAsync(id, cancellationToken);
        return PlanAnswer.Of(
            new PlanPreview(plan) { Warnings = [.. plan.AcceptedWarnings ?? [], .. plan.Accepted ?? []] },
            deployment.ClusterId
        );
    }

    private static async Task<IReadOnlyList<CellAnswer>> StagesAsync(
        Guid id,
        DeploymentService deployments,
        CancellationToken cancellationToken
    )
    {
        await RequireAsync(id, deployments, cancellationToken);
        return CellAnswer.Of(
            await deployments.ReadPlanAsync(id, cancellationToken),
            await deployments.ListAttemptsAsync(id, cancellationToken)
        );
    }

    private static async Task<IReadOnlyList<TestAnswer>> TestsAsync(
        Guid id,
        DeploymentService deployments,
        CancellationToken cancellationToken
    )
    {
        var results = Core.Steps.TestResult.Of(
            await RequireAsync(id, deployments, cancellationToken),
            await deployments.ReadPlanAsync(id, cancellationToken),
            await deployments.ListAttemptsAsync(id, cancellationToken)
        );
        return [.. results.Select(r => new TestAnswer(r.Node.NodeName, r.Test, r.Outcome.ToContract(), r.Why?.English))];
    }

    private static async Task<LogAnswer> LogsAsync(
        Guid id,
        long? after,
        int? take,
        string? host,
        string? stage,
        string? search,
        DeploymentService deployments,
        CancellationToken cancellationToken
    )
    {
        // Read before the lines, so that a client that stops at the end misses none.
        var finished = (await RequireAsync(id, deployments, cancellationToken)).HasEnded;
        var limit = take ?? 1000;
        var renamed = host is null
            ? null
            : (await deployments.ReadPlanAsync(id, cancellationToken)).Members().FirstOrDefault(m => m.GeneratedName == host);
        var lines = await deployments.ReadLogAsync(
            id,
            new LogQuery(after ?? 0, limit)
            {
                Host = renamed?.HostName ?? host,
                Stage = stage,
                Search = search,
            },
            cancellationToken
        );
        return LogAnswer.Of(lines, after ?? 0, finished && lines.Count < limit);
    }

    private static Task<Accepted<DeploymentAnswer>> CancelAsync(
        Guid id,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) => RequestAsync(id, deployments, (_, _) => deployments.CancelAsync(id, cancellationToken), cancellationToken);

    private static Task<Accepted<DeploymentAnswer>> StopAsync(
        Guid id,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) => RequestAsync(id, deployments, (_, _) => deployments.StopAsync(id, cancellationToken), cancellationToken);

    private static Task<Accepted<DeploymentAnswer>> ApproveAsync(
        Guid id,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) => RequestAsync(id, deployments, (_, _) => deployments.ApproveAsync(id, cancellationToken), cancellationToken);

    private static Task<Accepted<DeploymentAnswer>> StartNowAsync(
        Guid id,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) => RequestAsync(id, deployments, (_, _) => deployments.StartNowAsync(id, cancellationToken), cancellationToken);

    private static Task<Accepted<DeploymentAnswer>> ResumeAsync(
        Guid id,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) => RequestAsync(id, deployments, (_, _) => deployments.RetryAsync(id, null, cancellationToken), cancellationToken);

    private static Task<Accepted<DeploymentAnswer>> RetryAsync(
        Guid id,
        OneHost? body,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            id,
            deployments,
            (plan, _) => deployments.RetryAsync(id, body?.Host is { } host ? Member(plan, host) : null, cancellationToken),
            cancellationToken
        );

    private static Task<Accepted<DeploymentAnswer>> SkipAsync(
        Guid id,
        OneHost body,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            id,
            deployments,
            (plan, _) => deployments.SkipAsync(id, Member(plan, body.Host), cancellationToken),
            cancellationToken
        );

    private static Task<Accepted<DeploymentAnswer>> TakeOverAsync(
        Guid id,
        OneHost body,
        DeploymentService deployments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            id,
            deployments,
            (plan, _) => deployments.TakeOverAsync(id, Member(plan, body.Host), cancellationToken),
            cancellationToken
        );

    private static async Task<Accepted<DeploymentAnswer>> RequestAsync(
        Guid id,
        DeploymentService deployments,
        Func<Plan, Deployment, Task> request,
        CancellationToken cancellationToken
    )
    {
        var deployment = await RequireAsync(id, deployments, cancellationToken);
        await request(await deployments.ReadPlanAsync(id, cancellationToken), deployment);
        return Accepted(await RequireAsync(id, deployments, cancellationToken));
    }

    private static Guid Member(Plan plan, string? name) =>
        plan.Members()
            .FirstOrDefault(m => m.HostId.ToString() == name || m.HostName == name || (m.GeneratedName ?? m.HostName) == name)
            ?.HostId
        ?? throw new Core.InvalidInputException("host", ApiMessages.HostNotInDeployment(Core.InputText.Shown(name)));

    private static async Task<Deployment> RequireAsync(Guid id, DeploymentService deployments, CancellationToken cancellationToken) =>
        await deployments.FindAsync(id, cancellationToken) ?? throw new NotFoundException(ApiMessages.DeploymentNotFound);
}
