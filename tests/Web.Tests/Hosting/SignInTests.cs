using System.Net;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Hosting;

public sealed class SignInTests(PanelHost host) : IClassFixture<PanelHost>, IAsyncLifetime
{
    private static CancellationToken Token => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => await host.EnsureUserAsync(Token);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("/")]
    [InlineData("/clusters/new")]
    [InlineData("/account/password")]
    [InlineData("/deployments/11111111-1111-1111-1111-111111111111/log.txt")]
    [InlineData("/clusters/11111111-1111-1111-1111-111111111111/kubeconfig?server=10.0.0.1")]
    [InlineData("/no/such/page")]
    public async Task Get_NotSignedIn_LeadsToTheSignInPage(string path)
    {
        using var client = host.NewClient();

        var response = await client.GetAsync(path, Token);

        Assert.StartsWith("http://localhost/login?returnUrl=", response.Headers.Location?.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Endpoints_AllButAFew_NeedASignedInUser()
    {
        var open = host
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(e => e.Metadata.GetMetadata<IAllowAnonymous>() is not null && e.Metadata.GetMetadata<StaticAssetDescriptor>() is null)
            .Select(e => "/" + e.RoutePattern.RawText!.TrimStart('/'))
            .Distinct()
            .Order(StringComparer.Ordinal);

        Assert.Equal(["/api/v1/setup", "/cluster.schema.json", "/error", "/healthz", "/login", "/login/code", "/setup"], open);
    }

    [Fact]
    public async Task SignIn_ValidPassword_LeadsToTheRequestedPage()
    {
        using var client = host.NewClient();

        var response = await PanelHost.PostFormAsync(
            client,
            "/login?returnUrl=%2Fhosts%3Fq%3Da",
            Token,
            ("Input.UserName", PanelHost.User),
            ("Input.Password", PanelHost.Password)
        );

        Assert.EndsWith("/hosts?q=a", response.Headers.Location?.ToString(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/hosts", Token)).StatusCode);
        var cookie = Assert.Single(response.Headers.GetValues("Set-Cookie"), c => c.StartsWith("clusterpanel=", StringComparison.Ordinal));
        Assert.Contains("httponly", cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("samesite=lax", cookie, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task SignIn_WrongPasswordTooOften_MustWaitWhetherTheNameExistsOrNot()
    {
        await using var own = new PanelHost();
        await own.EnsureUserAsync(Token);
        foreach (var name in (string[])[PanelHost.User, "nobody"])
        {
            using var client = own.NewClient();
            var answers = new List<string>();
            for (var i = 0; i < 9; i++)
            {
                answers.Add(await (await PanelHost.SignInAsync(client, "wrong password", Token, name)).Content.ReadAsStringAsync(Token));
            }

            Assert.All(answers[..5], a => Assert.Contains("Wrong user name or password.", a, StringComparison.Ordinal));
            Assert.Contains("Too many failed attempts. Wait ", answers[^1], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task SignIn_OthersGuessThePassword_KnownBrowserStillWorks()
    {
        await using var own = new PanelHost();
        await own.EnsureUserAsync(Token);
        using var maria = own.NewClient();
        await PanelHost.SignInAsync(maria, PanelHost.Password, Token);
        await PanelHost.PostFormAsync(maria, "/logout", Token);
        using var attacker = own.NewClient();
        for (var i = 0; i < 12; i++)
        {
            await PanelHost.SignInAsync(attacker, $"guess {i}", Token);
        }

        var response = await PanelHost.SignInAsync(maria, PanelHost.Password, Token);

        Assert.Equal(HttpStatusCode.Redirect, response.StatusCode);
    }

    [Fact]
    public async Task SignIn_WithoutAntiforgeryToken_IsRefused()
    {
        using var client = host.NewClient();

        var response = await client.PostAsync(
            "/login",
            new FormUrlEncodedContent([
                new("_handler", "login"),
                new("Input.UserName", PanelHost.User),
                new("Input.Password", PanelHost.Password),
            ]),
            Token
        );

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    [Fact]
    public async Task SignIn_SuccessAndFailure_AreInTheAuditLog()
    {
        using var client = host.NewClient();
        await PanelHost.SignInAsync(client, "wrong password", Token);
        await PanelHost.SignInAsync(client, "x", Token, "hunter2hunter2");
        await PanelHost.SignInAsync(client, PanelHost.Password, Token);

        var entries = await host.Services.GetRequiredService<IAuditStore>().ReadAsync(new AuditQuery(100, null, "sign-in"), Token);

        Assert.Equal([("maria", "done"), ("maria", "denied")], entries.Take(2).Select(e => (e.User, e.Result)));
        Assert.All(entries, e => Assert.Equal(("sign-in", "maria"), (e.Action, e.User)));
    }

    [Fact]
    public async Task SignOut_Posted_EndsTheSession()
    {
        using var client = host.NewClient();
        await PanelHost.SignInAsync(client, PanelHost.Password, Token);

        await PanelHost.PostFormAsync(client, "/logout", Token);

        Assert.Equal(HttpStatusCode.Redirect, (await client.GetAsync("/", Token)).StatusCode);
    }

    [Fact]
    public async Task SignIn_UsedEveryHour_EndsAfterADay()
    {
        var time = new ShiftedTime();
        await using var own = new PanelHost { Time = time };
        await own.EnsureUserAsync(Token);
        using var client = own.NewClient();
        await PanelHost.SignInAsync(client, PanelHost.Password, Token);
        for (var hour = 1; hour < 24; hour++)
        {
            time.Ahead = TimeSpan.FromHours(hour);
            using var page = await client.GetAsync("/account/password", Token);
            Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        }

        time.Ahead = TimeSpan.FromHours(24);
        using var late = await client.GetAsync("/account/password", Token);

        Assert.StartsWith("http://localhost/login", late.Headers.Location?.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Get_AnyPage_ForbidsExternalScriptsAndFrames()
    {
        using var client = host.NewClient();

        var response = await client.GetAsync("/login", Token);

        var policy = Assert.Single(response.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("script-src 'self';", policy, StringComparison.Ordinal);
        Assert.Contains("frame-ancestors 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("<script>", await response.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Get_KubeconfigOfAnUnknownCluster_IsNotFoundAndNotCached()
    {
        using var client = host.NewClient();
        await PanelHost.SignInAsync(client, PanelHost.Password, Token);

        var response = await client.GetAsync($"/clusters/{Guid.NewGuid()}/kubeconfig?server=10.0.0.1", Token);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.True(response.Headers.CacheControl?.NoStore);
    }
}
