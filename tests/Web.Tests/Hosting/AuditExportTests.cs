using System.Text.Json;
using ClusterPanel.Core.Access;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Web.Tests.Hosting;

public sealed class AuditExportTests(PanelHost host) : IClassFixture<PanelHost>
{
    private static CancellationToken Token => Xunit.TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("UTC|0", "2090-01-01", true)]
    [InlineData("Asia/Shanghai|480", "2090-01-01", false)]
    [InlineData("Asia/Shanghai|480", "2090-01-02", true)]
    public async Task Export_OneDay_IsThatOfTheReadersZone(string zone, string day, bool isFound)
    {
        await using var panel = new PanelHost { Time = new FakeTimeProvider(new(2090, 1, 1, 20, 0, 0, TimeSpan.Zero)) };
        await panel.EnsureUserAsync(Token);
        using var client = panel.NewClient();
        await PanelHost.SignInAsync(client, PanelHost.Password, Token);
        client.DefaultRequestHeaders.Add("Cookie", $"zone={zone}");

        var lines = await client.GetStringAsync($"/audit.jsonl?from={day}&to={day}", Token);

        Assert.Equal(isFound, lines.Contains("sign-in", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("=1+1", "'=1+1")]
    [InlineData("\t=1+1", "'\t=1+1")]
    [InlineData("\r=1+1", "\"'\r=1+1\"")]
    public async Task Export_CellLikeAFormula_IsTextInCsvAndUnchangedInJson(string target, string cell)
    {
        await host.EnsureUserAsync(Token);
        using var client = host.NewClient();
        await PanelHost.SignInAsync(client, PanelHost.Password, Token);
        await host
            .Services.GetRequiredService<IAuditStore>()
            .AddAsync(
                new AuditEntry
                {
                    User = "test",
                    Action = "formula",
                    Target = target,
                    Result = AuditEntry.Done,
                },
                Token
            );

        var csv = await client.GetStringAsync("/audit.csv?q=formula", Token);
        var lines = (await client.GetStringAsync("/audit.jsonl?q=formula", Token)).Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.Contains($",formula,{cell},", csv, StringComparison.Ordinal);
        Assert.Contains(target, lines.Select(l => JsonElement.Parse(l).GetProperty("target").GetString()));
    }
}
