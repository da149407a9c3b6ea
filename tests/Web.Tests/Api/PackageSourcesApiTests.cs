using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace ClusterPanel.Web.Tests.Api;

public sealed class PackageSourcesApiTests : MirroredPanel
{
    private const string Password = "a-password-of-the-mirror";
    private static readonly string Basic = $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes($"robot:{Password}"))}";

    [Fact]
    public async Task Versions_SourceHasReleasesThatThePanelDoesNotKnow_ListsThem()
    {
        Assert.Equal(409, (await Api.PostAsync("/packages/sources/versions", null)).Status);
        Server.Add("/dl.k8s.io/release/stable.txt", "v1.61.2");
        foreach (var minor in Enumerable.Range(58, 4))
        {
            Server.Add($"/dl.k8s.io/release/stable-1.{minor}.txt", $"v1.{minor}.2");
        }

        Assert.Equal("""["v1.61.2","v1.60.2","v1.59.2"]""", $"{(await Api.PostAsync("/packages/sources/versions", null)).Body}");
    }

    [Fact]
    public async Task Test_SourcesAnswerDifferently_SaysHowEachDoes()
    {
        Server.Add("/dl.k8s.io/release/stable.txt", "v1.34.3");
        Server.Fault = c => c.Request.Path.StartsWithSegments("/v2/quay.io") ? Results.StatusCode(503).ExecuteAsync(c) : null;

        var tests = (await TestAsync(new { Mirrors }))
            .EnumerateArray()
            .ToDictionary(t => $"{t.GetProperty("upstream")}", t => $"{t.GetProperty("responds")} {t.GetProperty("problem")}");

        Assert.Equal("True ", tests["registry.k8s.io"]);
        Assert.StartsWith($"True It lacks {Server.Url}/v2/ghcr.io/", tests["ghcr.io"], StringComparison.Ordinal);
        Assert.Equal($"False {Authority} failed to send node:v{FakeUpstream.CalicoVersion} (503).", tests["quay.io"]);
    }

    [Fact]
    public async Task Test_LocalMirrorOrProxyThatNoSettingAllows_IsNotContacted()
    {
        await using var other = new FakeUpstream();
        await other.StartAsync();

        var direct = await TestAsync(new { mirrors = All(other.Url) });
        var proxied = await TestAsync(new { mirrors = All(BehindProxy), proxy = other.Url });

        Assert.Equal(
            14,
            Column(direct, "problem")
                .Concat(Column(proxied, "problem"))
                .Count(p => p!.Contains("Panel:LocalPackageServers", StringComparison.Ordinal))
        );
        Assert.Empty(other.Requests);
    }

    [Fact]
    public async Task Build_ProxyWantsAPassword_GoesThroughIt()
    {
        Server.Fault = c => Demand(c, "Proxy-Authorization", 407, "Proxy-Authenticate");
        await SaveAsync(
            new
            {
                mirrors = All(BehindProxy),
                proxy = Server.Url,
                credentials = Robot(Password),
            }
        );

        await SucceedsAsync(await StartAsync());
    }

    [Fact]
    public async Task Password_Stored_IsUsedAndNowhereToBeRead()
    {
        Server.Fault = c => Demand(c, "Authorization", 401, "WWW-Authenticate");
        var (_, shown) = await SaveAsync(new { Mirrors, credentials = Robot(Password) });
        Assert.Equal(200, (await SaveAsync(shown)).Status);

        await SucceedsAsync(await StartAsync());

        var files = Directory.GetFiles(Host.DataDirectory, "clusterpanel.db*").Select(File.ReadAllText);
        Assert.DoesNotContain(Password, $"{shown}{(await Api.GetAsync("/audit")).Body}{string.Concat(files)}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Password_WouldTakeAnotherWay_IsNeededAgain()
    {
        await SaveAsync(new { Mirrors, credentials = Robot(Password) });

        var refusal = await TestAsync(
            new
            {
                Mirrors,
                proxy = Server.Url,
                credentials = Robot(null),
            }
        );

        Assert.Contains($"Enter the password of robot@{Authority} again", $"{refusal}", StringComparison.Ordinal);
        Assert.Empty(Server.Requests);
    }

    // Of the lab's range. Only the proxy gets to see it.
    private static string BehindProxy => "http://10.203.250.9";

    private static string[] All(string mirror) => [$"files={mirror}", $"images={mirror}"];

    private static Task? Demand(HttpContext context, string header, int status, string challenge)
    {
        context.Response.Headers[challenge] = "Basic realm=test";
        return context.Request.Headers[header] == Basic ? null : Results.StatusCode(status).ExecuteAsync(context);
    }

    private object[] Robot(string? password) =>
        [
            new
            {
                server = Authority,
                user = "robot",
                password,
            },
        ];

    private async Task<JsonElement> TestAsync(object sources) => (await Api.PostAsync("/packages/sources/test", sources)).Body;
}
