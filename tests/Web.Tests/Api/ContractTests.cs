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
    private static readonly Frozen Documents = new("Web.Tests/Api/Earlier", "openapi.json");

    public static TheoryData<string> Releases => [.. Documents.Releases];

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
    [MemberData(nameof(Releases))]
    public async Task Document_ComparedWithAnEarlierRelease_LacksNothing(string release)
    {
        using var current = await CurrentAsync();

        var gone = Promises(Documents.Read(release)).Except(new ApiContract(current.RootElement).Promises()).ToList();

        // 4534669 described this response, but always answered 403. The operation returns 201, as in 8791b25.
        gone.Remove("POST /api/v1/accounts 204 nothing");
        // In 8791b25, two types had one name. Its document gave the hosts of a plan fields of the inventory, which they never had.
        gone.RemoveAll(line => release == "8791b25" && line.Contains(" 200 .stages[].hosts[].", StringComparison.Ordinal));
        Assert.True(gone.Count == 0, $"Programs for {release} can depend on:\n{string.Join('\n', gone)}");
    }

    [Fact]
    public async Task Document_OfARelease_IsFrozen()
    {
        using var current = await CurrentAsync();

        Documents.Require(JsonSerializer.Serialize(current) + "\n", Promises);
    }

    private static IEnumerable<string> Promises(string document) => new ApiContract(JsonElement.Parse(document)).Promises();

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
