using System.Net;
using System.Text.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.Web.Tests.Inputs;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Api;

/// <summary>Programs can accept the warnings of the preflight checks, as users of the pages do.</summary>
public sealed class AcceptedWarningsTests : IAsyncLifetime
{
    private const string Spare2 = "10.0.0.32";

    private static readonly ApiRequest Create = BadClusters.Create.Without("loadBalancer");

    // The host spare2 joins a cluster in each of them.
    private static readonly Dictionary<string, (ApiRequest Request, ApiRequest Preflight)> Table = new()
    {
        ["create a cluster"] = (Create, Create.At("/clusters/preflight")),
        ["add nodes"] = (BadNodes.Add, BadNodes.Preflight),
        ["replace a master"] = (
            BadNodes.Replace.WithText("with", "spare2"),
            BadNodes.Preflight.With("masters", "[\"spare2\"]").With("workers", "[]")
        ),
    };

    // One for each test, because the host belongs to the cluster as soon as the deployment starts.
    private readonly SeededPanel _panel = new();

    public static MatrixTheoryData<string, string> Names => new(Table.Keys, ["warnings", "warningCodes"]);

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => _panel.InitializeAsync();

    public ValueTask DisposeAsync() => _panel.DisposeAsync();

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Request_PreflightWarns_StartsOnlyIfTheWarningIsAcceptedAndKeepsIt(string name, string field)
    {
        var (request, preflight) = Table[name];
        _panel.Hosts.Extra[Spare2] = "swap /swapfile";
        var (_, report) = await SendAsync(preflight);
        var (_, plan) = await SendAsync(request.At($"{request.Path}?dryRun=true"));
        var approved = request.WithText("planHash", plan.GetProperty("hash").GetString()!);

        var refused = await SendAsync(approved.With("acceptedWarnings", "[]"));
        var started = await SendAsync(approved.With("acceptedWarnings", report.GetProperty(field).GetRawText()));

        var warning = Assert.Single(report.GetProperty("warnings").EnumerateArray()).GetString()!;
        Assert.StartsWith("Swap of spare2: The deployment disables swap", warning, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Conflict, refused.Status);
        var detail = refused.Body.GetProperty("detail").GetString();
        Assert.Contains($" POST /api/v1{_panel.Fill(preflight.Path)} returns.", detail, StringComparison.Ordinal);
        Assert.EndsWith(warning, detail, StringComparison.Ordinal);
        Assert.True(started.Status == HttpStatusCode.Accepted, started.Body.ToString());
        var deployments = _panel.Services.GetRequiredService<IDeploymentStore>();
        var stored = await deployments.ReadPlanAsync(started.Body.GetProperty("id").GetGuid(), Stop);
        Assert.StartsWith("Swap of spare2: /swapfile. ", Assert.Single(stored.AcceptedWarnings!).English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Create_PreflightFails_IsRefusedWithTheCheck()
    {
        _panel.Hosts.Extra[Spare2] = "leftover /etc/kubernetes/kubelet.conf";

        var (status, problem) = await SendAsync(Create.With("acceptedWarnings", "[]"));

        Assert.Equal(HttpStatusCode.Conflict, status);
        Assert.StartsWith("Preflight checks failed: Leftovers. ", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private async Task<(HttpStatusCode Status, JsonElement Body)> SendAsync(ApiRequest request)
    {
        using var response = await _panel.SendAsync(request);
        return (response.StatusCode, JsonElement.Parse(await response.Content.ReadAsStringAsync(Stop)));
    }
}
