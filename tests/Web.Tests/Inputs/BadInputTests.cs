using System.Globalization;
using System.Text.Json;

namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>Invalid input of every kind, for every endpoint that accepts input: the error names the field, and nothing changes.</summary>
public sealed class BadInputTests(SeededPanel panel) : IClassFixture<SeededPanel>
{
    private const int LongestAnswer = 8 * 1024;

    // Traces of the framework, of this program, of an exception; and HTML that was returned unchanged.
    private static readonly string[] NeverSaid =
    [
        "ClusterPanel.",
        "System.",
        "Microsoft.",
        "Exception",
        "Nullable<",
        "   at ",
        "<script",
        "<img",
        "<b>",
        "canary",
    ];

    private static readonly Dictionary<string, BadInput> Table = new IEnumerable<BadInput>[]
    {
        BadHosts.Rows(),
        BadCredentials.Rows(),
        BadDiagnosis.Rows(),
        BadPackages.Rows(),
        BadBuilds.Rows(),
        BadClusters.Rows(),
        BadNodes.Rows(),
        BadMaintenance.Rows(),
        BadSettings.Rows(),
        BadDeployments.Rows(),
        BadAccounts.Rows(),
        BadNotifications.Rows(),
        BadBackups.Rows(),
        BadApplies.Rows(),
        BadRequests.Rows(),
    }
        .SelectMany(r => r)
        .ToDictionary(r => r.Name, StringComparer.Ordinal);

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    public static TheoryData<string> Names => [.. Table.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Request_InvalidInput_IsRefusedAndChangesNothing(string name)
    {
        var row = Table[name];
        var before = panel.Known ?? await panel.StateAsync(Stop);

        using var response = await panel.SendAsync(row.Request);
        var text = await response.Content.ReadAsStringAsync(Stop);
        panel.Known = await panel.StateAsync(Stop);

        Assert.True((int)response.StatusCode == row.Status, $"{(int)response.StatusCode} {Start(text)}");
        Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        Assert.Equal("nosniff", Assert.Single(response.Headers.GetValues("X-Content-Type-Options")));
        Assert.True(text.Length <= LongestAnswer, $"{text.Length}: {Start(text)}");
        Assert.All(NeverSaid, word => Assert.DoesNotContain(word, text, StringComparison.OrdinalIgnoreCase));
        CheckProblem(row, JsonElement.Parse(text));
        var connections = int.Parse(before[InputPanel.Connections], CultureInfo.InvariantCulture) + row.Connections;
        Assert.Equal(new Dictionary<string, string>(before) { [InputPanel.Connections] = $"{connections}" }, panel.Known.ToDictionary());
    }

    private static void CheckProblem(BadInput row, JsonElement problem)
    {
        Assert.Equal(row.Status, problem.GetProperty("status").GetInt32());
        Assert.NotEmpty(problem.GetProperty("title").GetString()!);
        Assert.Matches(@"^\w+(\.\w+)+$", problem.GetProperty("code").GetString());
        var fields = problem.TryGetProperty("errors", out var errors)
            ? errors.EnumerateObject().ToDictionary(f => f.Name, f => f.Value.EnumerateArray().Select(m => m.GetString()!).ToList())
            : [];
        if (row.Field is null)
        {
            Assert.Empty(fields);
            return;
        }

        Assert.Contains(row.Field, fields.Keys);
        var codes = problem.GetProperty("errorCodes").GetProperty(row.Field).EnumerateArray().Select(c => c.GetString()).ToList();
        Assert.Equal(fields[row.Field].Count, codes.Count);
        Assert.DoesNotContain("Api.FieldInvalid", codes);
        Assert.All(fields.Values.SelectMany(m => m), m => Assert.EndsWith(".", m, StringComparison.Ordinal));
    }

    private static string Start(string text) => text.Length <= 1000 ? text : text[..1000];
}
