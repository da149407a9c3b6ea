using System.Text;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Verifies docs/api.md: its shell blocks, run in order, create a cluster and change it only with curl.</summary>
public sealed class ApiDocumentTests
{
    [Fact]
    public async Task Document_RunFromTopToBottom_CreatesAndChangesACluster()
    {
        await using var scenario = await Scenario.BeginAsync(4);
        var script = new StringBuilder("set -euo pipefail\n");
        var inside = false;
        foreach (
            var line in await File.ReadAllLinesAsync(Path.Combine(Repository.Root, "docs", "api.md"), TestContext.Current.CancellationToken)
        )
        {
            inside = line.StartsWith("```", StringComparison.Ordinal) ? line == "```sh" : inside;
            if (inside && line != "```sh")
            {
                script.Append(line).Append('\n');
            }
        }

        var panel = $"PANEL={scenario.Panel.Address} SETUP_CODE={scenario.Panel.SetupCode}";
        var settings = $"""
            cd '{scenario.DataDirectory}'
            export HOME=$PWD/home
            mkdir -p ~/.ssh
            ssh-keyscan -t ed25519 {string.Join(' ', scenario.Lab.Hosts.Select(h => h.Address))} > ~/.ssh/known_hosts 2> /dev/null
            CLUSTERPANEL={Repository.Root} {panel} ROOT_PASSWORD='{scenario.Password}' PACKAGE='{Scenario.Simulator}'
            HOSTS='{string.Join('\n', scenario.Lab.Hosts.Select(h => $"{h.Name} {h.Address}"))}'

            """;
        var (code, output, error) = await Shell.TryAsync("bash", ["-c", settings + script], TimeSpan.FromMinutes(15));

        Assert.True(code == 0, $"exit {code}\n{output[^Math.Min(output.Length, 4000)..]}\n{error}");
        Assert.Contains("Create cluster first", output, StringComparison.Ordinal);
        Assert.Contains("nodes.remove cluster first", output, StringComparison.Ordinal);
        Assert.DoesNotContain(scenario.Password, output, StringComparison.Ordinal);
    }
}
