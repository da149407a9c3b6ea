using System.Text.Json.Nodes;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Tests.Inputs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Web.Tests.Api;

/// <summary>Applies through the API, with a real database. The tests end deployments, and advance applies.</summary>
public sealed class ApplyTests : IAsyncLifetime
{
    private const string TwoChanges = "workers: [{host: worker1, labels: [a=b]}], extraSans: [a.example]";

    private readonly SeededPanel _panel = new();
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    private IApplyStore Store => _panel.Services.GetRequiredService<IApplyStore>();

    public ValueTask InitializeAsync() => _panel.InitializeAsync();

    public ValueTask DisposeAsync() => _panel.DisposeAsync();

    [Fact]
    public async Task Apply_TwoPanelsAndAFailure_RunsEachChangeOnceInTheUsersName()
    {
        var request = Request(TwoChanges + ", backups: {cron: 0 3 * * *}");
        var id = await StartAsync(request);
        var failed = await EndAsync(succeeds: false);
        Assert.Equal(ApplyStatus.Stopped, (await AdvanceAsync(id)).Status);

        await SendAsync(ApiRequest.Post($"/deployments/{failed.Id}/resume"));
        Assert.Equal(ApplyStatus.Running, (await AdvanceAsync(id)).Status);
        await EndAsync();
        Assert.Equal("Apply.AlreadyApplying", (string?)(await SendAsync(request.At("/applies?dryRun=true"), 409))["code"]);
        await AdvanceAsync(id);
        var second = await EndAsync();

        Assert.Equal((DeploymentKind.ChangeApiServerNames, "maria"), (second.Kind, second.CreatedBy));
        Assert.Equal(ApplyStatus.Succeeded, (await AdvanceAsync(id)).Status);
        Assert.Equal(3, await CountDeploymentsAsync());
        Assert.Empty((await SendAsync(request.At("/applies/diff")))["changes"]!.AsArray());
        Assert.Null(await Store.OpenRequestAsync(id, Stop));
    }

    [Fact]
    public async Task Apply_SomebodyAddsWhatItWouldRemove_WaitsForAnotherApproval()
    {
        var id = await StartAsync(Request(TwoChanges));
        await EndAsync();
        await ChangeNamesAsync();

        Assert.Equal(ApplyStatus.AwaitingApproval, (await AdvanceAsync(id)).Status);
        Assert.Equal(3, await CountDeploymentsAsync());

        var again = await StartAsync(ApiRequest.Post("/applies").WithText("continues", $"{id}"));
        Assert.Equal("-other.example\n+a.example\n", Assert.Single((await AdvanceAsync(again)).Changes).Difference);
        Assert.Equal(ApplyStatus.Canceled, (await AdvanceAsync(id)).Status);
    }

    [Fact]
    public async Task Apply_NextChangeStaysRefused_WaitsAndCanBeDropped()
    {
        var id = await StartAsync(Request(TwoChanges));
        await EndAsync();
        _panel.ClusterApi.Running = _panel.ClusterApi.Running! with { ControlPlaneEndpoint = "other:6443" };
        Assert.True(await AdvanceAsync(id) is { Status: ApplyStatus.Running, Reason: not null });

        _time.Advance(ApplyRunner.Patience);
        Assert.Equal(ApplyStatus.AwaitingApproval, (await AdvanceAsync(id)).Status);

        Assert.Equal("Canceled", (string?)(await SendAsync(ApiRequest.Post($"/applies/{id}/cancel")))["status"]);
        Assert.Equal(2, await CountDeploymentsAsync());
    }

    [Fact]
    public async Task Apply_JoinFailsAndIsReplaced_IsNotTakenForDone()
    {
        var request = Request("workers: [spare1], extraSans: [a.example]");
        var id = await StartAsync(request);
        await EndAsync(succeeds: false);

        Assert.Equal("Apply.JoinIncomplete", (string?)(await SendAsync(request.At("/applies/diff"), 409))["code"]);

        await ChangeNamesAsync();
        Assert.Equal(ApplyStatus.Canceled, (await AdvanceAsync(id)).Status);
    }

    [Fact]
    public async Task Apply_JoiningHostIsSkipped_WaitsUntilSomebodyMakesTheRest()
    {
        var id = await StartAsync(Request("workers: [spare1], extraSans: [other.example]"));
        await SendAsync(ApiRequest.Post($"/deployments/{(await EndAsync(succeeds: false)).Id}/skip").WithText("host", "spare1"));
        await EndAsync();
        Assert.Equal(ApplyStatus.AwaitingApproval, (await AdvanceAsync(id)).Status);

        await ChangeNamesAsync();
        Assert.Equal(ApplyStatus.Succeeded, (await AdvanceAsync(id)).Status);
    }

    [Fact]
    public async Task Apply_WarningAppearsAfterThePreview_IsRefusedWithItsCode()
    {
        var request = Request("workers: [spare2]");
        var preview = await SendAsync(request.At("/applies?dryRun=true"));
        Assert.Empty(preview["warningCodes"]!.AsArray());
        request = request.WithText("planHash", $"{preview["hash"]}").WithText("clusterId", "{prod}");
        _panel.Hosts.Extra["10.0.0.32"] = "swap /swapfile";

        var warning = Assert.Single((await SendAsync(request, 409))["risks"]!.AsArray())!;

        Assert.Contains("Swap of spare2", $"{warning["what"]}", StringComparison.Ordinal);
        await SendAsync(request.With("acceptedWarnings", $"[\"{warning["name"]}\"]"), 202);
    }

    [Fact]
    public async Task Apply_PrunesAWorkerWithData_StartsOnlyWithTheLossAccepted()
    {
        _panel.ClusterApi.Placement = new([], [], [], []) { LocalClaims = [new("PersistentVolumeClaim", "shop", "orders", ["worker2"])] };
        var request = Request("masters: [master1, master2, master3], workers: [worker1]")
            .With("prune", "true")
            .With("poweredOff", """["worker2"]""");
        var preview = await SendAsync(request.At("/applies?dryRun=true"));
        Assert.Equal("local-volumes", $"{Assert.Single(preview["risks"]!.AsArray())!["name"]}");

        var refusal = await SendAsync(request.WithText("planHash", $"{preview["hash"]}").WithText("clusterId", "{prod}"), 409);

        Assert.Matches("Accept \"local-volumes\" .*--accept.*shop/orders", $"{refusal["detail"]}");
        await StartAsync(request.With("accept", """["local-volumes"]"""));
        Assert.Equal(DeploymentKind.RemoveNodes, (await EndAsync()).Kind);
    }

    private static ApiRequest Request(string spec) => ApiRequest.Post("/applies").WithText("file", BadApplies.File(spec));

    private async Task<Guid> StartAsync(ApiRequest request)
    {
        var preview = await SendAsync(request.At("/applies?dryRun=true"));
        var approved = request
            .WithText("planHash", $"{preview["hash"]}")
            .WithText("clusterId", "{prod}")
            .With("acceptedWarnings", $"{preview["warningCodes"]}");
        return (Guid)(await SendAsync(approved))["id"]!;
    }

    private async Task ChangeNamesAsync()
    {
        var request = ApiRequest.Post("/clusters/{prod}/api-server-names", """{"extraSans":["other.example"]}""");
        await SendAsync(request.WithText("planHash", $"{(await SendAsync(request.At(request.Path + "?dryRun=true")))["hash"]}"));
        await EndAsync();
    }

    private async Task<int> CountDeploymentsAsync() => (int)(await SendAsync(ApiRequest.Get("/deployments?cluster={prod}")))["total"]!;

    private async Task<JsonNode> SendAsync(ApiRequest request, int? status = null)
    {
        using var response = await _panel.SendAsync(request);
        var body = (await response.Content.ReadFromJsonAsync<JsonNode>(Stop))!;
        Assert.True(status is null ? response.IsSuccessStatusCode : status == (int)response.StatusCode, $"{body}");
        return body;
    }

    private async Task<Deployment> EndAsync(bool succeeds = true)
    {
        var (leases, deployments) = (
            _panel.Services.GetRequiredService<IDeploymentLeases>(),
            _panel.Services.GetRequiredService<IDeploymentStore>()
        );
        var lease = (await leases.ClaimAsync("test", Stop))!;
        await (
            succeeds
                ? leases.SucceedAsync(lease, (await deployments.ReadPlanAsync(lease.DeploymentId, Stop)).Spec, null, Stop)
                : leases.FinishAsync(lease, DeploymentStatus.Failed, "Failed.", Stop)
        );
        return (await deployments.FindAsync(lease.DeploymentId, Stop))!;
    }

    // As two panels that have read the same state, until nothing more happens.
    private async Task<Apply> AdvanceAsync(Guid id)
    {
        var apply = (await Store.FindAsync(id, Stop))!;
        await Parallel.ForAsync(0, 2, Stop, async (_, stop) =>
        {
            await using var scope = _panel.Services.CreateAsyncScope();
            await ActivatorUtilities.CreateInstance<ApplyRunner>(scope.ServiceProvider, _time).AdvanceAsync(apply, stop);
        });
        return (await Store.FindAsync(id, Stop))!.Version == apply.Version ? apply : await AdvanceAsync(id);
    }
}
