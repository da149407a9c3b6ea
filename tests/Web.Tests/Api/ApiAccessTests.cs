using ClusterPanel.Core.Access;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Api;

/// <summary>Every endpoint of the API × every role. Add new endpoints to this table.</summary>
public sealed class ApiAccessTests(PanelHost host) : IClassFixture<PanelHost>
{
    private const string Id = "11111111-1111-1111-1111-111111111111";

    private static AuditEntry Seeded => Actor.Panel.Did("test.seed", "the test");

    // Method, route and minimum role; null for everybody.
    private static readonly Dictionary<string, Role?> Table = new()
    {
        ["POST /setup"] = null,
        ["GET /version"] = Role.Viewer,
        ["GET /hosts"] = Role.Viewer,
        ["POST /hosts"] = Role.Operator,
        ["POST /hosts/scan"] = Role.Operator,
        ["GET /hosts/{id:guid}"] = Role.Viewer,
        ["PUT /hosts/{id:guid}"] = Role.Operator,
        ["POST /hosts/labels"] = Role.Operator,
        ["DELETE /hosts/{id:guid}"] = Role.Operator,
        ["POST /hosts/{id:guid}/read-key"] = Role.Operator,
        ["POST /hosts/{id:guid}/trust"] = Role.Operator,
        ["POST /hosts/{id:guid}/install-key"] = Role.Operator,
        ["POST /hosts/approve-known"] = Role.Operator,
        ["POST /hosts/{id:guid}/probe"] = Role.Operator,
        ["POST /hosts/{id:guid}/fix"] = Role.Operator,
        ["POST /hosts/{id:guid}/undo-fix"] = Role.Operator,
        ["GET /credentials"] = Role.Viewer,
        ["POST /credentials"] = Role.Operator,
        ["PUT /credentials/{id:guid}"] = Role.Operator,
        ["DELETE /credentials/{id:guid}"] = Role.Operator,
        ["GET /credentials/{id:guid}/public-key"] = Role.Operator,
        ["GET /packages"] = Role.Viewer,
        ["GET /packages/{id:guid}"] = Role.Viewer,
        ["POST /packages"] = Role.Operator,
        ["GET /packages/files"] = Role.Operator,
        ["PUT /packages/{id:guid}/host-address"] = Role.Operator,
        ["DELETE /packages/{id:guid}"] = Role.Operator,
        ["GET /packages/incoming"] = Role.Viewer,
        ["POST /packages/incoming"] = Role.Operator,
        ["PUT /packages/incoming/{id:guid}"] = Role.Operator,
        ["POST /packages/incoming/{id:guid}/finish"] = Role.Operator,
        ["DELETE /packages/incoming/{id:guid}"] = Role.Operator,
        ["GET /packages/{id:guid}/file"] = Role.Operator,
        ["GET /packages/{id:guid}/manifest.json"] = Role.Viewer,
        ["GET /packages/builds"] = Role.Viewer,
        ["POST /packages/builds"] = Role.Operator,
        ["GET /packages/builds/{id:guid}"] = Role.Viewer,
        ["POST /packages/builds/{id:guid}/retry"] = Role.Operator,
        ["DELETE /packages/builds/{id:guid}"] = Role.Operator,
        ["GET /packages/sources"] = Role.Operator,
        ["PUT /packages/sources"] = Role.Administrator,
        ["POST /packages/sources/test"] = Role.Administrator,
        ["POST /packages/sources/versions"] = Role.Operator,
        ["GET /clusters"] = Role.Viewer,
        ["POST /clusters"] = Role.Operator,
        ["POST /clusters/preflight"] = Role.Operator,
        ["GET /clusters/{id:guid}"] = Role.Viewer,
        ["DELETE /clusters/{id:guid}"] = Role.Operator,
        ["GET /clusters/{id:guid}/state"] = Role.Viewer,
        ["GET /clusters/{id:guid}/history"] = Role.Viewer,
        ["GET /clusters/{id:guid}/labels"] = Role.Viewer,
        ["GET /clusters/{id:guid}/etcd"] = Role.Viewer,
        ["GET /clusters/{id:guid}/loadbalancers"] = Role.Viewer,
        ["GET /clusters/{id:guid}/certificates"] = Role.Viewer,
        ["GET /clusters/{id:guid}/leftovers"] = Role.Operator,
        ["GET /clusters/{id:guid}/kubeconfig"] = Role.Administrator,
        ["POST /clusters/{id:guid}/kubeconfig/revoke"] = Role.Administrator,
        ["GET /clusters/{id:guid}/grants"] = Role.Viewer,
        ["PUT /clusters/{id:guid}/grants/{account}"] = Role.Administrator,
        ["DELETE /clusters/{id:guid}/grants/{account}"] = Role.Administrator,
        ["POST /clusters/{id:guid}/firewalls/restrict"] = Role.Operator,
        ["DELETE /clusters/{id:guid}/kubeconfig"] = Role.Administrator,
        ["GET /clusters/{id:guid}/warnings"] = Role.Viewer,
        ["GET /clusters/{id:guid}/failing-pods"] = Role.Viewer,
        ["GET /clusters/{id:guid}/node-requests"] = Role.Viewer,
        ["GET /clusters/{id:guid}/volumes"] = Role.Viewer,
        ["GET /clusters/{id:guid}/nodes/{name}/what-if"] = Role.Viewer,
        ["GET /clusters/{id:guid}/nodes/{name}/usage"] = Role.Viewer,
        ["GET /clusters/{id:guid}/nodes/{name}/conditions"] = Role.Viewer,
        ["GET /clusters/{id:guid}/nodes/{name}/pods"] = Role.Viewer,
        ["GET /clusters/{id:guid}/nodes/{name}/logs/{log}"] = Role.Operator,
        ["GET /clusters/{id:guid}/pods/{namespace}/{name}/log"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/remove"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/repair"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/rebuild"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/labels"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/clean"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/switch-off-ips"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/preflight"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/{name}/give-up"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/{name}/replace"] = Role.Operator,
        ["GET /clusters/{id:guid}/test/daily"] = Role.Viewer,
        ["PUT /clusters/{id:guid}/test/daily"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/{name}/uncordon"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/{name}/cordon"] = Role.Operator,
        ["POST /clusters/{id:guid}/nodes/maintain"] = Role.Operator,
        ["POST /clusters/{id:guid}/certificates/renew"] = Role.Operator,
        ["POST /clusters/{id:guid}/api-server-names"] = Role.Operator,
        ["POST /clusters/{id:guid}/dns/spread"] = Role.Operator,
        ["POST /clusters/{id:guid}/test"] = Role.Operator,
        ["POST /clusters/{id:guid}/floating-ip"] = Role.Operator,
        ["POST /clusters/{id:guid}/gateway-ip"] = Role.Operator,
        ["GET /images"] = Role.Viewer,
        ["POST /images"] = Role.Operator,
        ["GET /clusters/{id:guid}/images"] = Role.Viewer,
        ["POST /clusters/{id:guid}/images"] = Role.Operator,
        ["POST /clusters/{id:guid}/etcd/free-space"] = Role.Operator,
        ["POST /clusters/{id:guid}/runtime"] = Role.Operator,
        ["GET /clusters/{id:guid}/parts"] = Role.Operator,
        ["POST /clusters/{id:guid}/parts"] = Role.Operator,
        ["POST /clusters/{id:guid}/pod-network"] = Role.Operator,
        ["POST /clusters/{id:guid}/take-over"] = Role.Administrator,
        ["POST /clusters/{id:guid}/add-ons"] = Role.Operator,
        ["GET /clusters/{id:guid}/settings"] = Role.Viewer,
        ["POST /clusters/{id:guid}/settings"] = Role.Operator,
        ["POST /clusters/{id:guid}/etcd/quota"] = Role.Operator,
        ["POST /clusters/{id:guid}/etcd/recover"] = Role.Operator,
        ["POST /clusters/{id:guid}/reset"] = Role.Operator,
        ["GET /clusters/{id:guid}/upgrades"] = Role.Operator,
        ["GET /clusters/{id:guid}/upgrades/{packageId:guid}/gates"] = Role.Operator,
        ["GET /clusters/{id:guid}/upgrades/missing"] = Role.Operator,
        ["POST /clusters/{id:guid}/upgrade"] = Role.Operator,
        ["GET /deployments"] = Role.Viewer,
        ["GET /deployments/{id:guid}"] = Role.Viewer,
        ["GET /deployments/{id:guid}/plan"] = Role.Viewer,
        ["GET /deployments/{id:guid}/stages"] = Role.Viewer,
        ["GET /deployments/{id:guid}/tests"] = Role.Viewer,
        ["GET /deployments/{id:guid}/logs"] = Role.Viewer,
        ["POST /deployments/{id:guid}/cancel"] = Role.Operator,
        ["POST /deployments/{id:guid}/stop"] = Role.Operator,
        ["POST /deployments/{id:guid}/resume"] = Role.Operator,
        ["POST /deployments/{id:guid}/retry"] = Role.Operator,
        ["POST /deployments/{id:guid}/skip"] = Role.Operator,
        ["POST /deployments/{id:guid}/take-over"] = Role.Administrator,
        ["POST /deployments/{id:guid}/approve"] = Role.Operator,
        ["POST /deployments/{id:guid}/start-now"] = Role.Operator,
        ["GET /notifications/channels"] = Role.Operator,
        ["POST /notifications/channels"] = Role.Administrator,
        ["GET /notifications/channels/{id:guid}"] = Role.Operator,
        ["PUT /notifications/channels/{id:guid}"] = Role.Administrator,
        ["DELETE /notifications/channels/{id:guid}"] = Role.Administrator,
        ["POST /notifications/channels/{id:guid}/test"] = Role.Operator,
        ["GET /notifications/channels/{id:guid}/deliveries"] = Role.Operator,
        ["GET /clusters/{id:guid}/mute"] = Role.Viewer,
        ["PUT /clusters/{id:guid}/mute"] = Role.Operator,
        ["DELETE /clusters/{id:guid}/mute"] = Role.Operator,
        ["GET /clusters/{id:guid}/file"] = Role.Viewer,
        ["POST /applies/diff"] = Role.Viewer,
        ["POST /adoptions"] = Role.Administrator,
        ["POST /adoptions/hosts"] = Role.Administrator,
        ["POST /applies/hosts"] = Role.Operator,
        ["POST /applies"] = Role.Operator,
        ["GET /applies"] = Role.Viewer,
        ["GET /applies/{id:guid}"] = Role.Viewer,
        ["POST /applies/{id:guid}/cancel"] = Role.Operator,
        ["GET /backups"] = Role.Viewer,
        ["GET /backups/{id:guid}/file"] = Role.Administrator,
        ["DELETE /backups/{id:guid}"] = Role.Administrator,
        ["POST /backups/import"] = Role.Administrator,
        ["POST /backups/recovery-key"] = Role.Administrator,
        ["POST /backups/recovery-key/show"] = Role.Administrator,
        ["POST /backups/recovery-key/confirm"] = Role.Administrator,
        ["GET /clusters/{id:guid}/backups/panel-node"] = Role.Operator,
        ["GET /backups/recovery-key"] = Role.Viewer,
        ["POST /backups/recovery-key/test"] = Role.Administrator,
        ["GET /clusters/{id:guid}/kubeconfigs"] = Role.Viewer,
        ["POST /clusters/{id:guid}/kubeconfigs"] = Role.Viewer,
        ["DELETE /clusters/{id:guid}/kubeconfigs/{kubeconfigId:guid}"] = Role.Viewer,
        ["GET /backups/schedule"] = Role.Viewer,
        ["PUT /backups/schedule"] = Role.Administrator,
        ["GET /backups/targets"] = Role.Viewer,
        ["POST /backups/targets"] = Role.Administrator,
        ["PUT /backups/targets/{id:guid}"] = Role.Administrator,
        ["DELETE /backups/targets/{id:guid}"] = Role.Administrator,
        ["POST /backups/targets/{id:guid}/test"] = Role.Operator,
        ["POST /backups/targets/host-key"] = Role.Administrator,
        ["POST /clusters/{id:guid}/backups"] = Role.Operator,
        ["GET /clusters/{id:guid}/backups/schedule"] = Role.Viewer,
        ["PUT /clusters/{id:guid}/backups/schedule"] = Role.Operator,
        ["POST /clusters/{id:guid}/restore"] = Role.Administrator,
        ["POST /clusters/{id:guid}/restore/preflight"] = Role.Administrator,
        ["GET /accounts"] = Role.Administrator,
        ["POST /accounts"] = Role.Administrator,
        ["PUT /accounts/{id}"] = Role.Administrator,
        ["POST /accounts/{id}/password"] = Role.Administrator,
        ["POST /accounts/{id}/sign-out-everywhere"] = Role.Administrator,
        ["DELETE /accounts/{id}"] = Role.Administrator,
        ["GET /tokens"] = Role.Viewer,
        ["DELETE /tokens/{id:guid}"] = Role.Viewer,
        ["GET /audit"] = Role.Administrator,
        ["GET /audit/export.csv"] = Role.Administrator,
        ["GET /audit/export.jsonl"] = Role.Administrator,
    };

    // The tokens of this test lack the permission Manage accounts.
    private static readonly string[] NeedPermission =
    [
        "POST /accounts",
        "PUT /accounts/{id}",
        "POST /accounts/{id}/password",
        "POST /accounts/{id}/sign-out-everywhere",
        "DELETE /accounts/{id}",
        "DELETE /tokens/{id:guid}",
    ];

    [Fact]
    public void Table_OfAllEndpoints_IsComplete()
    {
        var there = host
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Select(e =>
                (Route: "/" + e.RoutePattern.RawText!.Trim('/'), Methods: e.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? [])
            )
            .Where(e => e.Route.StartsWith("/api/v1/", StringComparison.Ordinal))
            .SelectMany(e => e.Methods.Select(m => $"{m} {e.Route["/api/v1".Length..]}"));

        Assert.Equal(Table.Keys.Order(StringComparer.Ordinal), there.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Endpoints_EveryRole_AllowOnlySufficientOnes()
    {
        foreach (Role? role in (Role?[])[null, .. Enum.GetValues<Role>().Cast<Role?>()])
        {
            using var client = await ApiClient.OfAsync(host, role);
            foreach (var (endpoint, needed) in Table)
            {
                var words = endpoint.Split(' ');
                var path = words[1]
                    .Replace("{id:guid}", Id, StringComparison.Ordinal)
                    .Replace("{id}", Id, StringComparison.Ordinal)
                    .Replace("{packageId:guid}", Id, StringComparison.Ordinal)
                    .Replace("{kubeconfigId:guid}", Id, StringComparison.Ordinal)
                    .Replace("{name}", "h1", StringComparison.Ordinal);
                var body = words[0] is "POST" or "PUT" ? new { } : null;

                var (status, answer) = await client.SendAsync(new HttpMethod(words[0]), path, body);

                var expected =
                    needed is null || (role >= needed && !NeedPermission.Contains(endpoint)) ? "in"
                    : role is null ? "401"
                    : "403";
                Assert.True(
                    expected == (status is 401 or 403 ? $"{status}" : "in"),
                    $"{role?.ToString() ?? "nobody"}: {endpoint} answers {status} {answer}"
                );
                Assert.True(status < 500, $"{endpoint} answers {status} {answer}");
            }
        }
    }

    [Fact]
    public async Task Request_DeniedWithASpecialPath_IsLoggedEscapedAndTruncated()
    {
        using var viewer = await ApiClient.OfAsync(host, Role.Viewer);

        Assert.Equal(403, (await viewer.SendAsync(HttpMethod.Delete, $"/accounts/{new string('a', 4000)}")).Status);
        Assert.InRange((await LastDeniedAsync()).Target.Length, 100, 201);
        Assert.Equal(403, (await viewer.SendAsync(HttpMethod.Delete, "/accounts/%E2%80%AE%0a")).Status);
        Assert.Equal("DELETE /api/v1/accounts/%E2%80%AE%0A", (await LastDeniedAsync()).Target);

        async Task<AuditEntry> LastDeniedAsync() =>
            (
                await host
                    .Services.GetRequiredService<IAuditStore>()
                    .ReadAsync(new AuditQuery(1, null, "access.denied"), Xunit.TestContext.Current.CancellationToken)
            )[0];
    }

    [Theory]
    [InlineData("cpt_wrong")]
    [InlineData("not a token")]
    [InlineData("")]
    public async Task Request_InvalidToken_IsRefused(string token)
    {
        await host.EnsureUserAsync(Xunit.TestContext.Current.CancellationToken);
        using var http = host.NewClient();
        http.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", $"Bearer {token}");
        using var client = new ApiClient(http);

        var (status, body) = await client.GetAsync("/hosts");

        Assert.Equal(401, status);
        Assert.Contains("Bearer cpt_", body.GetProperty("title").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Request_TokenInTheQueryString_IsIgnored()
    {
        using var client = await ApiClient.OfAsync(host, null);
        using var administrator = await ApiClient.OfAsync(host, Role.Administrator);

        Assert.Equal(401, (await client.GetAsync("/hosts?access_token=cpt_x")).Status);
    }

    [Fact]
    public async Task Token_Revoked_IsRefusedAtOnce()
    {
        using var client = await ApiClient.OfAsync(host, Role.Viewer);
        var newest = (await client.GetAsync("/tokens"))
            .Body.GetProperty("items")
            .EnumerateArray()
            .First(t => t.GetProperty("role").GetString() == "Viewer")
            .GetProperty("id")
            .GetGuid();

        await host.Services.GetRequiredService<ITokenStore>().DeleteAsync(newest, Seeded, Xunit.TestContext.Current.CancellationToken);

        Assert.Equal(401, (await client.GetAsync("/hosts")).Status);
    }

    [Fact]
    public async Task Account_RoleIsLowered_LimitsItsToken()
    {
        var stop = Xunit.TestContext.Current.CancellationToken;
        await using var own = new PanelHost();
        using var administrator = await ApiClient.OfAsync(own, Role.Administrator);
        var accounts = own.Services.GetRequiredService<IAccountStore>();
        await accounts.AddAsync("igor", "another long password", Role.Operator, Seeded, stop);
        var igor = (await accounts.ListAsync(stop)).Single(a => a.Name == "igor");
        var (_, secret) = await TokenService.IssueAsync(
            new Actor(igor.Id, igor.Name, igor.Role, null, null),
            "ci",
            Role.Operator,
            1,
            managesAccounts: false,
            own.Services.GetRequiredService<ITokenStore>(),
            TimeProvider.System,
            stop
        );
        using var http = own.NewClient();
        http.DefaultRequestHeaders.Authorization = new("Bearer", secret);
        using var client = new ApiClient(http);
        Assert.Equal(409, (await client.PostAsync($"/hosts/{Id}/probe", null)).Status);

        await accounts.ChangeAsync(igor.Id, Role.Viewer, false, Seeded, stop);
        Assert.Equal(403, (await client.PostAsync($"/hosts/{Id}/probe", null)).Status);
        await accounts.ChangeAsync(igor.Id, Role.Viewer, true, Seeded, stop);
        Assert.Equal(401, (await client.GetAsync("/hosts")).Status);
    }

    [Fact]
    public async Task Token_OfAnAdministratorWithoutThePermission_ChangesNoAccount()
    {
        using var administrator = await ApiClient.OfAsync(host, Role.Administrator);

        var (status, body) = await administrator.PostAsync(
            "/accounts",
            new
            {
                userName = "igor",
                password = "another long password",
                role = "Administrator",
            }
        );

        Assert.Equal(403, status);
        Assert.Equal(
            "This token lacks the permission Manage accounts. An administrator can grant it on the Tokens page.",
            body.GetProperty("detail").GetString()
        );
        Assert.Equal(1, (await administrator.GetAsync("/accounts")).Body.GetProperty("total").GetInt32());
    }
}
