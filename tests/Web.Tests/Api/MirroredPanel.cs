using System.Diagnostics;
using System.Text.Json;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Tests.Hosting;

namespace ClusterPanel.Web.Tests.Api;

/// <summary>A complete panel whose only source is a <see cref="FakeUpstream"/>.</summary>
public abstract class MirroredPanel : IAsyncLifetime
{
    internal static CancellationToken Token => Xunit.TestContext.Current.CancellationToken;

    internal FakeUpstream Server { get; } = new FakeUpstream().WithValidPrograms();

    internal PanelHost Host { get; private set; } = null!;

    internal ApiClient Api { get; private set; } = null!;

    internal string Authority => new Uri(Server.Url).Authority;

    internal string[] Mirrors => [$"files={Server.Url}", $"images={Server.Url}"];

    public async ValueTask InitializeAsync()
    {
        await Server.StartAsync();
        Host = new() { Settings = new Dictionary<string, string> { ["Panel:LocalPackageServers:0"] = Authority } };
        Api = await ApiClient.OfAsync(Host, Role.Administrator);
        Assert.Equal(200, (await SaveAsync(new { Mirrors })).Status);
    }

    public async ValueTask DisposeAsync()
    {
        Api.Dispose();
        await Host.DisposeAsync();
        await Server.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    internal Task<(int Status, JsonElement Body)> SaveAsync(object sources) => Api.SendAsync(HttpMethod.Put, "/packages/sources", sources);

    /// <returns>The build's path.</returns>
    internal async Task<string> StartAsync(object? order = null)
    {
        var (status, build) = await Api.PostAsync("/packages/builds", order ?? new { version = "1.34", architecture = "arm64" });
        Assert.True(status == 202, $"{build}");
        return $"/packages/builds/{build.GetProperty("id")}";
    }

    /// <returns>The package's path.</returns>
    internal async Task<string> SucceedsAsync(string build) =>
        $"/packages/{(await EndsAsync(build, "Succeeded")).GetProperty("packageId")}";

    internal async Task<JsonElement> EndsAsync(string build, string status)
    {
        var ended = await UntilAsync(build, b => b.GetProperty("status").GetString() is "Succeeded" or "Failed");
        Assert.True(ended.GetProperty("status").ValueEquals(status), $"{ended.GetProperty("problem")}");
        return ended;
    }

    internal async Task<JsonElement> UntilAsync(string path, Func<JsonElement, bool> condition)
    {
        var watch = Stopwatch.StartNew();
        while (true)
        {
            var (_, body) = await Api.GetAsync(path);
            if (condition(body))
            {
                return body;
            }

            Assert.True(watch.Elapsed < TimeSpan.FromMinutes(1), $"After a minute: {body}");
            await Task.Delay(50, Token);
        }
    }

    internal static IEnumerable<string?> Column(JsonElement list, string name) =>
        list.EnumerateArray().Select(e => e.GetProperty(name).GetString());
}
