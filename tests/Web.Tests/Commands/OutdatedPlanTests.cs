using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Commands;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Web.Tests.Commands;

/// <summary>The program against a panel that refuses the first plans, as for a cluster that keeps changing.</summary>
public sealed class OutdatedPlanTests
{
    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1, true, 0, "1 2")]
    [InlineData(9, true, 2, "1 2 3")]
    [InlineData(1, false, 2, "1")]
    public async Task Change_IsRefused_PlansAgainOnlyIfOutdated(int refusals, bool isOutdated, int exitCode, string started)
    {
        var code = isOutdated ? ClusterChangeService.PlanOutdatedCode : "another";
        List<string> hashes = [];
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(k => k.Listen(IPAddress.Loopback, 0));
        await using var panel = builder.Build();
        panel.MapGet("/api/v1/clusters", () => new { items = new[] { new { name = "prod", members = Array.Empty<object>() } }, total = 1 });
        panel.MapGet("/api/v1/hosts", () => new { items = Array.Empty<object>(), total = 0 });
        panel.MapPost("/api/v1/clusters/{id}/settings", Change);
        await panel.StartAsync(Stop);
        var start = new ProcessStartInfo("dotnet", [typeof(CommandLine).Assembly.Location, "metrics", "on", "--yes", "--detach"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["CLUSTERPANEL_URL"] = panel.Urls.Single(), ["CLUSTERPANEL_TOKEN"] = "made-up" },
        };

        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync(Stop) + await process.StandardError.ReadToEndAsync(Stop);
        await process.WaitForExitAsync(Stop);

        Assert.True(process.ExitCode == exitCode, output);
        Assert.Equal(started, string.Join(' ', hashes));
        Assert.All(hashes, hash => Assert.Contains($"Plan: {hash}", output, StringComparison.Ordinal));

        IResult Change(JsonObject body)
        {
            if (body["planHash"] is not { } hash)
            {
                var next = hashes.Count + 1;
                var plan =
                    $$"""{"hash":"{{next}}","title":"{{next}}","difference":"","stages":[],"restarts":[],"warnings":[],"risks":[]}""";
                return Results.Text(plan, "application/json");
            }

            hashes.Add($"{hash}");
            return hashes.Count > refusals
                ? Results.Json(new { cluster = "prod" })
                : Results.Problem("No.", statusCode: 409, extensions: new Dictionary<string, object?> { ["code"] = code });
        }
    }
}
