using System.Runtime.CompilerServices;
using System.Text.Json;
using ClusterPanel.Web.Tests.Hosting;

namespace ClusterPanel.Web.Tests.Api;

/// <summary>
/// Programs depend on every route and field of the API. <c>contract.txt</c> lists those of the OpenAPI document, and
/// <c>UPDATE_GOLDEN=1</c> writes it again. New lines are allowed. A removed or changed line breaks existing programs.
/// </summary>
public sealed class ContractTests
{
    private static CancellationToken Token => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Document_EveryRouteAndField_MatchesTheContract()
    {
        using var document = await CurrentAsync();

        var lines = new ApiContract(document.RootElement).Lines().ToList();

        var path = Path.Combine(Folder(), "contract.txt");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            await File.WriteAllLinesAsync(path, lines, Token);
        }

        var promised = await File.ReadAllLinesAsync(path, Token);
        Assert.Empty(promised.Except(lines));
        Assert.Empty(lines.Except(promised));
    }

    // The files are what these releases served. Nothing writes them again.
    [Theory]
    [InlineData("8791b25")]
    [InlineData("4534669")]
    public async Task Document_ComparedWithAnEarlierRelease_LacksNothing(string release)
    {
        using var earlier = JsonDocument.Parse(
            await File.ReadAllTextAsync(Path.Combine(Folder(), "Earlier", $"{release}.openapi.json"), Token)
        );
        using var current = await CurrentAsync();

        var gone = new ApiContract(earlier.RootElement).Promises().Except(new ApiContract(current.RootElement).Promises()).ToList();

        // 4534669 described this response, but always answered 403. The operation returns 201, as in 8791b25.
        gone.Remove("POST /api/v1/accounts 204 nothing");
        // In 8791b25, two types had one name. Its document gave the hosts of a plan fields of the inventory, which they never had.
        gone.RemoveAll(line => release == "8791b25" && line.Contains(" 200 .stages[].hosts[].", StringComparison.Ordinal));
        Assert.True(gone.Count == 0, $"Programs for {release} can depend on:\n{string.Join('\n', gone)}");
    }

    private static async Task<JsonDocument> CurrentAsync()
    {
        await using var host = new PanelHost();
        await host.EnsureUserAsync(Token);
        using var http = host.NewClient();
        await PanelHost.SignInAsync(http, PanelHost.Password, Token);
        return JsonDocument.Parse(await http.GetStringAsync("/openapi/v1.json", Token));
    }

    private static string Folder([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;
}
